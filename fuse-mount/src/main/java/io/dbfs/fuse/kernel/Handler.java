package io.dbfs.fuse.kernel;

/** Serves the requests of one opcode. An {@link io.dbfs.common.FsException} is sent as the reply. */
@FunctionalInterface
public interface Handler {
    void handle(Request request, Reply reply);
}
