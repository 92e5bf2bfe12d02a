package io.dbfs.client.takeover;

import io.dbfs.common.InodeId;
import io.dbfs.common.takeover.KeptRecord;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.common.takeover.RecordKind;
import io.dbfs.proto.KeptSnapshotView;
import java.util.function.BiConsumer;

/** Keeps the numbers of the snapshot views, because the kernel's inode numbers contain them. Thread-safe. */
public record SnapshotViewRecords(KeptStore store) {

    /** A view and its number. {@code lowBits} is 0 in the records of release 0.3. */
    public record Numbered(long number, long epoch, InodeId entered, String name, long highBits, int lowBits) {}

    public KeptRecord add(Numbered view) {
        KeptSnapshotView message = KeptSnapshotView.newBuilder()
                .setEpoch(view.epoch())
                .setEntered(view.entered().value())
                .setName(view.name())
                .setHighBits(view.highBits())
                .setLowBits(view.lowBits())
                .build();
        return store.add(RecordKind.SNAPSHOT_VIEW, 0, view.number(), message);
    }

    /**
     * Passes the views of the previous daemon to the receiver, oldest first. The receiver becomes the holder of their
     * records.
     */
    public void claim(BiConsumer<Numbered, KeptRecord> receiver) {
        for (KeptRecord record : store.claim(RecordKind.SNAPSHOT_VIEW)) {
            KeptSnapshotView view = record.parse(KeptSnapshotView.parser());
            receiver.accept(
                    new Numbered(
                            record.key(),
                            view.getEpoch(),
                            new InodeId(view.getEntered()),
                            view.getName(),
                            view.getHighBits(),
                            view.getLowBits()),
                    record);
        }
    }
}
