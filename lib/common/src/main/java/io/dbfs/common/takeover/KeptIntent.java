package io.dbfs.common.takeover;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** An intent on a mount with a keeper. Thread-safe. */
final class KeptIntent implements Intent {
    private final long id;
    private final boolean hasEarlierEffects;

    /** The effects of earlier daemons that this attempt has not reached yet, oldest first. */
    @GuardedBy("this")
    private final List<KeptRecord> earlier;

    @GuardedBy("this")
    private final List<Runnable> endings = new ArrayList<>(0);

    @GuardedBy("this")
    private boolean ended;

    KeptIntent(long id, List<KeptRecord> earlierEffects) {
        this.id = id;
        this.hasEarlierEffects = !earlierEffects.isEmpty();
        this.earlier = hasEarlierEffects ? new ArrayList<>(earlierEffects) : List.of();
        for (KeptRecord effect : earlierEffects) {
            endings.add(effect.retain()::release);
        }
    }

    @Override
    public long id() {
        return id;
    }

    @Override
    public boolean isKept() {
        return true;
    }

    @Override
    public boolean hasEarlierEffects() {
        return hasEarlierEffects;
    }

    @Override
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

    @Override
    public void atEnd(Runnable action) {
        synchronized (this) {
            if (!ended) {
                endings.add(action);
                return;
            }
        }
        action.run();
    }

    @Override
    public void end() {
        List<Runnable> actions;
        synchronized (this) {
            actions = ended ? List.of() : endings;
            ended = true;
        }
        actions.forEach(Runnable::run);
    }
}
