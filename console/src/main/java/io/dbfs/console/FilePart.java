package io.dbfs.console;

/**
 * A part of a file.
 *
 * @param bytes fewer than asked for at the end of the file
 * @param version differs once the file's contents have changed: parts of two versions do not fit together
 * @param size of the whole file
 */
// Its bytes are not compared.
@SuppressWarnings("ArrayRecordComponent")
record FilePart(byte[] bytes, String version, long size) {}
