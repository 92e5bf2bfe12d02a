package io.dbfs.common.takeover;

import java.util.Optional;

/**
 * Work that a successor repeats if this daemon dies before it is finished: a request of the kernel, or the commit of a
 * write batch. Each effect of the work is recorded under its intent, which holds the records until it ends. Repeated
 * work finds these records instead of causing the effects again, so each effect happens exactly once. Thread-safe.
 *
 * <p>A new FUSE operation must follow these rules to survive a takeover:
 *
 * <ol>
 *   <li>If it only reads, or if repeating it changes nothing, it needs no intent.
 *   <li>Otherwise its {@code FileSystem} method takes the request's {@code Caller}, which carries the intent. It
 *       passes one of the two to everything that sends a command, buffers a write or opens a handle. Those methods
 *       record their own effects. Passing {@code Caller.ROOT} or {@link #NONE} would let an effect happen twice.
 *   <li>A new kind of effect needs a {@link RecordKind}. Call {@link #takeEarlier} first, and use the record if there
 *       is one. Otherwise call {@link KeptStore#addEffect} before the effect can be observed. Each attempt must compute
 *       the same keys, and cause the effects that share a key in the same order.
 *   <li>A check that the operation's own effect can make fail, such as a quota check, is skipped if the intent
 *       {@link #hasEarlierEffects}.
 *   <li>Work that outlives the request does not use the request's intent. It has its own or {@link #NONE}.
 * </ol>
 */
public interface Intent {
    /** The intent of work that is never repeated: background tasks, and all requests on a mount without a keeper. */
    Intent NONE = new Intent() {
        @Override
        public long id() {
            return 0;
        }

        @Override
        public boolean isKept() {
            return false;
        }

        @Override
        public boolean hasEarlierEffects() {
            return false;
        }

        @Override
        public Optional<KeptRecord> takeEarlier(RecordKind kind, long key) {
            return Optional.empty();
        }

        @Override
        public void atEnd(Runnable action) {
            action.run();
        }

        @Override
        public void end() {}
    };

    /** Returns the number that identifies this work in every daemon of the mount, or 0 for {@link #NONE}. */
    long id();

    /** Returns whether a successor would repeat this work. Callers check this to save the cost of building a record. */
    boolean isKept();

    /** Returns whether an earlier daemon has recorded an effect of this work. The result never changes. */
    boolean hasEarlierEffects();

    /**
     * Returns the oldest effect of an earlier daemon with this kind and key. Each effect is returned once, and none
     * after {@link #end}. The intent remains the holder of the record.
     */
    Optional<KeptRecord> takeEarlier(RecordKind kind, long key);

    /** Runs an action when the intent ends, or at once if it has ended or is not kept. */
    void atEnd(Runnable action);

    /**
     * Releases the effects. The code that began the work calls this once no successor can repeat it, which for a
     * request is when the kernel has the reply. A second call does nothing.
     */
    void end();
}
