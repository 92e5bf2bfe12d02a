package io.dbfs.natives;

import com.kenai.jffi.PageManager;

/** The kernel's memory pages, which are also the unit of its page cache. */
public final class MemoryPages {
    /** 4 KiB on x86; 4, 16 or 64 KiB on ARM. */
    public static final int BYTES = pageSize();

    private MemoryPages() {}

    private static int pageSize() {
        NativeLibraries.loadJffi();
        return Math.toIntExact(PageManager.getInstance().pageSize());
    }
}
