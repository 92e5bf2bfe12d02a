package io.dbfs.test.security;

import io.dbfs.test.disk.ImageDisks;
import io.dbfs.test.harness.NetworkHost;
import io.dbfs.test.harness.Shell;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** The ext4 images that test hosts use for their data. */
record EncryptedDisks(Path directory) {
    static final String DATA = "/var/lib/dbfs";

    Path image(String name) {
        return directory.resolve(name + ".image");
    }

    /** Creates an image and mounts it on a host. */
    void create(NetworkHost host, String name, boolean canEncrypt) {
        host.run("truncate -s 2G " + image(name) + "; mkfs.ext4 -q -b 4096 -J size=4 -O " + (canEncrypt ? "" : "^")
                + "encrypt " + image(name));
        attach(host, name);
    }

    void attach(NetworkHost host, String name) {
        host.run("mount -o loop " + image(name) + " " + DATA);
    }

    /** Cuts the power of a host, which also removes its keys from the kernel, and detaches its disk. */
    void powerOff(NetworkHost host) {
        host.run(ImageDisks.shutdown(DATA));
        host.powerOff();
        host.run("umount " + DATA);
    }

    /** Returns which of the markers with this prefix occur in the raw bytes of these files or directories. */
    List<String> markers(String prefix, Path... paths) {
        // The exit status 1 of tar means that an image was written to meanwhile.
        String names = Arrays.stream(paths).map(Path::toString).collect(Collectors.joining(" "));
        return Shell.run(
                        directory,
                        "{ tar -cS " + names + " 2>/dev/null || test $? = 1; } | { LC_ALL=C grep -aoE '" + prefix
                                + "-(name|xattr|small|large)' || true; } | sort -u")
                .lines()
                .toList();
    }

    /** Stores a marker in a name, an extended attribute, a small file and a large file. */
    static void writeMarkers(NetworkHost host, String prefix) {
        host.run("cd " + host.mount() + "; p=" + prefix
                + "; echo $p-small >$p-name; setfattr -n user.note -v $p-xattr $p-name;"
                + " seq -f \"$p-large %g\" 200000 >$p.big; sync $p-name $p.big .");
    }

    static void checkMarkers(NetworkHost host, String prefix) {
        host.run("cd " + host.mount() + "; p=" + prefix
                + "; test \"$(cat $p-name)\" = $p-small; getfattr -d $p-name | grep $p-xattr;"
                + " seq -f \"$p-large %g\" 200000 | cmp - $p.big");
    }
}
