package io.dbfs.common;

import java.util.Optional;

/** The error numbers a filesystem call may fail with, as Linux numbers them ({@code asm-generic/errno.h}). */
public enum Errno {
    /** Operation not permitted. */
    EPERM(1, "operation not permitted"),
    /** No such file or directory. */
    ENOENT(2, "no such file or directory"),
    /** Interrupted. */
    EINTR(4, "interrupted system call"),
    /** Input/output error. */
    EIO(5, "input/output error"),
    /** No such device or address. */
    ENXIO(6, "no such device or address"),
    /** Argument list too long. */
    E2BIG(7, "argument list too long"),
    /** Bad file descriptor. */
    EBADF(9, "bad file descriptor"),
    /** Try again. */
    EAGAIN(11, "resource temporarily unavailable"),
    /** Out of memory. */
    ENOMEM(12, "cannot allocate memory"),
    /** Permission denied. */
    EACCES(13, "permission denied"),
    /** Bad address. */
    EFAULT(14, "bad address"),
    /** Device or resource busy. */
    EBUSY(16, "device or resource busy"),
    /** File exists. */
    EEXIST(17, "file exists"),
    /** Cross-device link. */
    EXDEV(18, "invalid cross-device link"),
    /** No such device. */
    ENODEV(19, "no such device"),
    /** Not a directory. */
    ENOTDIR(20, "not a directory"),
    /** Is a directory. */
    EISDIR(21, "is a directory"),
    /** Invalid argument. */
    EINVAL(22, "invalid argument"),
    /** Too many open files in system. */
    ENFILE(23, "too many open files in system"),
    /** Too many open files. */
    EMFILE(24, "too many open files"),
    /** Not a terminal. */
    ENOTTY(25, "inappropriate ioctl for device"),
    /** Text file busy. */
    ETXTBSY(26, "text file busy"),
    /** File too large. */
    EFBIG(27, "file too large"),
    /** No space left. */
    ENOSPC(28, "no space left on device"),
    /** Illegal seek. */
    ESPIPE(29, "illegal seek"),
    /** Read-only filesystem. */
    EROFS(30, "read-only file system"),
    /** Too many links. */
    EMLINK(31, "too many links"),
    /** Broken pipe. */
    EPIPE(32, "broken pipe"),
    /** Result too large. */
    ERANGE(34, "numerical result out of range"),
    /** Deadlock would occur. */
    EDEADLK(35, "resource deadlock avoided"),
    /** File name too long. */
    ENAMETOOLONG(36, "file name too long"),
    /** No locks available. */
    ENOLCK(37, "no locks available"),
    /** Function not implemented. */
    ENOSYS(38, "function not implemented"),
    /** Directory not empty. */
    ENOTEMPTY(39, "directory not empty"),
    /** Too many levels of symbolic links. */
    ELOOP(40, "too many levels of symbolic links"),
    /** No data available. */
    ENODATA(61, "no data available"),
    /** Not the data that was announced. */
    EBADMSG(74, "bad message"),
    /** Value too large. */
    EOVERFLOW(75, "value too large for defined data type"),
    /** Too many users. */
    EUSERS(87, "too many users"),
    /** Operation not supported. */
    EOPNOTSUPP(95, "operation not supported"),
    /** Timed out. */
    ETIMEDOUT(110, "connection timed out"),
    /** Stale file handle. */
    ESTALE(116, "stale file handle"),
    /** Quota exceeded. */
    EDQUOT(122, "disk quota exceeded"),
    /** Not connected. */
    ENOTCONN(107, "transport endpoint is not connected"),
    /** Canceled. */
    ECANCELED(125, "operation canceled");

    private static final Errno[] BY_CODE = new Errno[128];

    static {
        for (Errno errno : values()) {
            BY_CODE[errno.code] = errno;
        }
    }

    private final int code;
    private final String description;

    Errno(int code, String description) {
        this.code = code;
        this.description = description;
    }

    /** The positive Linux number. */
    public int code() {
        return code;
    }

    /** The constant of a number; empty for 0 and for numbers that no constant has. */
    public static Optional<Errno> ofCode(int code) {
        return code > 0 && code < BY_CODE.length ? Optional.ofNullable(BY_CODE[code]) : Optional.empty();
    }

    /** Returns the text of strerror(3), in lower case. */
    public String description() {
        return description;
    }
}
