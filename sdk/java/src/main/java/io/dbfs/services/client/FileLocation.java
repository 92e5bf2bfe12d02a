package io.dbfs.services.client;

import com.google.protobuf.ByteString;

/**
 * Names a file by its path, or as an entry of a directory that is known by its inode (see "Addressing by inode" in files.proto).
 *
 * @param parent the inode of the directory, or 0 to resolve the whole path
 */
public record FileLocation(ByteString path, long parent) {}
