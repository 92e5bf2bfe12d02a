package io.dbfs.commands;

import io.dbfs.files.FileInfo;
import io.dbfs.services.client.TransferProgress;
import java.io.IOException;
import java.util.Optional;

/** The transfer of one file. */
interface Copy {
    /** Copies the file and returns its description in DBFS, or empty if the target existed and was to be kept. */
    Optional<FileInfo> run(TransferProgress progress) throws IOException;
}
