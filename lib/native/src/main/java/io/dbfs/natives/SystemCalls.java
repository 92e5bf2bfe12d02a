package io.dbfs.natives;

import java.nio.ByteBuffer;
import jnr.ffi.LastError;
import jnr.ffi.Pointer;
import jnr.ffi.Runtime;
import jnr.ffi.annotations.In;
import jnr.ffi.annotations.Out;
import org.jspecify.annotations.Nullable;

/** C library functions. On hot paths addresses are plain longs, which avoids allocations. */
final class SystemCalls {
    static final Functions C = NativeLibraries.loader(Functions.class).load("c");
    static final Runtime RUNTIME = Runtime.getRuntime(C);

    private SystemCalls() {}

    /** The error number of this thread's last call. */
    static int errno() {
        return LastError.getLastError(RUNTIME);
    }

    /** Native function names; public because the generated implementation is in another class loader. */
    public interface Functions {
        int geteuid();

        int getegid();

        int getpwuid_r(int uid, Pointer entry, Pointer strings, long length, Pointer found);

        int getgrouplist(Pointer name, int group, int[] groups, int[] count);

        int getrusage(int who, Pointer usage);

        int open(String path, int flags);

        int close(int descriptor);

        long pread(int descriptor, long address, long length, long offset);

        int openat(int directory, @In byte[] path, int flags, int mode);

        int dup(int descriptor);

        int memfd_create(String name, int flags);

        int ftruncate(int descriptor, long length);

        /** With pointers: jffi 1.3 passes six integer arguments incorrectly. */
        Pointer mmap(@Nullable Pointer address, long length, int protection, int flags, int descriptor, long offset);

        int madvise(long address, long length, int advice);

        long pread(int descriptor, @Out ByteBuffer target, long length, long offset);

        long write(int descriptor, @In ByteBuffer source, long length);

        long getdents64(int descriptor, @Out byte[] entries, long length);

        int statx(int directory, @In byte[] path, int flags, int mask, @Out byte[] status);

        int fstatfs(int descriptor, @Out long[] status);

        int faccessat(int directory, @In byte[] path, int mode, int flags);

        int mkdirat(int directory, @In byte[] path, int mode);

        int symlinkat(@In byte[] target, int directory, @In byte[] path);

        long readlinkat(int directory, @In byte[] path, @Out byte[] target, long length);

        int renameat(int directory, @In byte[] path, int newDirectory, @In byte[] newPath);

        int unlinkat(int directory, @In byte[] path, int flags);

        int fchownat(int directory, @In byte[] path, int uid, int gid, int flags);

        int chmod(String path, int mode);

        long getxattr(String path, String name, @Out byte[] value, long size);

        int setxattr(String path, String name, @In byte[] value, long size, int flags);

        int removexattr(String path, String name);

        int utimensat(int directory, String path, @In long[] times, int flags);

        int socket(int domain, int type, int protocol);

        int bind(int descriptor, Pointer address, int length);

        int listen(int descriptor, int backlog);

        int accept4(int descriptor, long address, long length, int flags);

        int connect(int descriptor, Pointer address, int length);

        int shutdown(int descriptor, int how);

        int getsockopt(int descriptor, int level, int option, Pointer value, Pointer length);

        int setsockopt(int descriptor, int level, int option, Pointer value, int length);

        long sendmsg(int descriptor, long message, int flags);

        long recvmsg(int descriptor, long message, int flags);

        int adjtimex(Pointer status);

        int ioctl(int descriptor, long request, byte[] argument);

        String strerror(int errno);
    }
}
