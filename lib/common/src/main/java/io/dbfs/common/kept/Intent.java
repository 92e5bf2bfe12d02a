package io.dbfs.common.kept;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Work that a successor repeats if this daemon dies before it is finished: a request of the kernel, or the commit of a write batch. Each
 * effect of that work is recorded under the intent's id, and the intent holds these records until it ends. When the work is repeated, the
 * code that would cause an effect finds the earlier record instead, so that the effect happens exactly once. Thread-safe.
 */
public final class Intent {
    /** The intent of work that is not repeated. */
    public static final Intent NONE = new Intent(0, List.of());

    private static final ThreadLocal<Intent> CURRENT = ThreadLocal.withInitial(() -> NONE);

    private final long id;
    private final boolean hasEarlierEffects;

    /** The effects of earlier daemons that this attempt has not reached yet, oldest first. */
    @GuardedBy("this")
    private final List<KeptRecord> earlier;

    @GuardedBy("this")
    private final List<Runnable> endings = new ArrayList<>(0);

    @GuardedBy("this")
    private boolean ended;

    Intent(long id, List<KeptRecord> earlierEffects) {
        this.id = id;
        this.hasEarlierEffects = !earlierEffects.isEmpty();
        this.earlier = hasEarlierEffects ? new ArrayList<>(earlierEffects) : List.of();
        for (KeptRecord effect : earlierEffects) {
            endings.add(effect.retain()::release);
        }
    }

    /** The intent that the calling thread works on. */
    public static Intent current() {
        return CURRENT.get();
    }

    /** Makes this the intent of the calling thread, and returns the one before, which must be entered again afterwards. */
    @CanIgnoreReturnValue
    public Intent enter() {
        Intent outer = CURRENT.get();
        CURRENT.set(this);
        return outer;
    }

    /** Does work for this intent on the calling thread. */
    public <T> T call(Supplier<T> work) {
        Intent outer = enter();
        try {
            return work.get();
        } finally {
            outer.enter();
        }
    }

    long id() {
        return id;
    }

    /** Whether the effects of this intent are recorded. */
    public boolean isKept() {
        return id != 0;
    }

    /** Whether an earlier daemon has got far enough with this work to record an effect. */
    public boolean hasEarlierEffects() {
        return hasEarlierEffects;
    }

    /** Returns the oldest effect of an earlier daemon with this kind and key. Each effect is returned once. */
    public Optional<KeptRecord> takeEarlier(RecordKind kind, long key) {
        if (!hasEarlierEffects) {
            return Optional.empty();
        }
        synchronized (this) {
            if (ended) {
                return Optional.empty();
            }
            Optional<KeptRecord> found = earlier.stream()
                    .filter(effect -> effect.is(kind) && effect.key() == key)
                    .findFirst();
            found.ifPresent(earlier::remove);
            return found;
        }
    }

    /** Runs an action when the intent ends, or at once if it has ended or is not kept. */
    public void atEnd(Runnable action) {
        if (isKept()) {
            synchronized (this) {
                if (!ended) {
                    endings.add(action);
                    return;
                }
            }
        }
        action.run();
    }

    /** Releases the effects, because no successor will repeat the work any more. A second call does nothing. */
    public void end() {
        if (!isKept()) {
            return;
        }
        List<Runnable> actions;
        synchronized (this) {
            actions = ended ? List.of() : endings;
            ended = true;
        }
        actions.forEach(Runnable::run);
    }
}
