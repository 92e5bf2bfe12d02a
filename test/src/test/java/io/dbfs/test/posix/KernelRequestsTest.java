package io.dbfs.test.posix;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.test.harness.Shell;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Behavior that depends on details of the kernel's requests and of the notices that it receives. */
@ExtendWith(Pair.Resolver.class)
@Timeout(value = 300, unit = TimeUnit.SECONDS)
final class KernelRequestsTest {
    /** Runs a Python program in which {@code a} and {@code b} are the same directory on two mounts, and returns its output. */
    private static String python(Pair pair, String program) {
        return Shell.run(
                        Path.of("/"),
                        "python3 - <<'EOF'\nimport fcntl, os, signal, threading\na, b = '%s', '%s'\n%sEOF"
                                .formatted(pair.here().directory(), pair.there().directory(), program))
                .strip();
    }

    @Test
    void aWriteAfterAppendWasClearedGoesToItsOffset(Pair pair) {
        assertEquals("AB23456789", python(pair, """
                fd = os.open(a + '/file', os.O_RDWR | os.O_CREAT | os.O_APPEND)
                os.write(fd, b'0123456789')
                fcntl.fcntl(fd, fcntl.F_SETFL, 0)
                os.pwrite(fd, b'AB', 0)
                os.close(fd)
                print(open(b + '/file').read())
                """));
    }

    /** As fdopen(fd, "a") does. The lines cross page boundaries, and some fill whole pages. */
    @Test
    void appendsOfTwoMountsAreKeptIfAppendWasSetAfterTheOpen(Pair pair) {
        assertEquals("True True", python(pair, """
                open(a + '/log', 'w').close()
                fds = [os.open(mount + '/log', os.O_RDWR) for mount in (a, b)]
                lines = []
                for fd in fds:
                    fcntl.fcntl(fd, fcntl.F_SETFL, os.O_APPEND)
                for i in range(60):
                    lines.append(b'%d ' % i * (4000 if i % 7 == 0 else 100) + b'\\n')
                    os.write(fds[i % 2], lines[-1])
                    if i % 5 == 0:
                        os.fsync(fds[i % 2])
                for fd in fds:
                    os.fsync(fd)
                print(*(sorted(os.pread(fd, 1 << 20, 0).splitlines(True)) == sorted(lines) for fd in fds))
                """));
    }

    @Test
    void aSynchronousAppendIsCommittedWhenItReturns(Pair pair) {
        assertEquals("[3, 6]", python(pair, """
                fd = os.open(a + '/log', os.O_WRONLY | os.O_CREAT | os.O_APPEND)
                os.fsync(fd)
                sizes = []
                for flag in (os.RWF_DSYNC, os.RWF_SYNC):
                    os.pwritev(fd, [b'new'], 0, flag)
                    sizes.append(len(open(b + '/log').read()))
                print(sizes)
                """));
    }

    @Test
    void theLockOfAKilledProcessIsFreeWhenItsParentHasWaitedForIt(Pair pair) {
        assertEquals("0", python(pair, """
                refused = 0
                open(a + '/lock', 'w').close()
                for round in range(100):
                    ready, tell = os.pipe()
                    child = os.fork()
                    if child == 0:
                        fd = os.open(a + '/lock', os.O_RDWR)
                        fcntl.lockf(fd, fcntl.LOCK_EX)
                        os.write(fd, b'x')
                        os.write(tell, b'x')
                        signal.pause()
                    fd = os.open((a, b)[round % 2] + '/lock', os.O_RDWR)
                    os.read(ready, 1)
                    os.kill(child, signal.SIGKILL)
                    os.waitpid(child, 0)
                    try:
                        fcntl.lockf(fd, fcntl.LOCK_EX | fcntl.LOCK_NB)
                    except BlockingIOError:
                        refused += 1
                    for each in (fd, ready, tell):
                        os.close(each)
                print(refused)
                """));
    }

    @Test
    void aFileThatGrowsOnAnotherMountCanBeReadUpToTheSizeThatFstatReports(Pair pair) {
        assertEquals("[]", python(pair, """
                open(a + '/log', 'w').close()
                reader = os.open(b + '/log', os.O_RDONLY)
                writer = os.open(a + '/log', os.O_WRONLY | os.O_APPEND | os.O_DSYNC)
                if os.fork() == 0:
                    for _ in range(200):
                        os.write(writer, b'x' * 5000)
                    os._exit(0)
                at, wrong = 0, []
                while at < 200 * 5000:
                    size = os.fstat(reader).st_size
                    if size > at:
                        data = os.pread(reader, size - at, at)
                        if data != b'x' * (size - at):
                            wrong.append((at, size, len(data), data.count(0)))
                        at = size
                os.wait()
                print(wrong)
                """));
    }

    @Test
    void aMountOnADirectoryAndTheNameOfARunningProgramSurviveChangesElsewhere(Pair pair) {
        assertEquals("key\nprogram\n", Shell.run(pair.here().directory(), """
                mkdir -p app/secrets shared
                cp /bin/cat app/program
                unshare --mount bash -ec '
                    mount -t tmpfs none app/secrets
                    echo key >app/secrets/key
                    coproc exec app/program
                    echo started >&"${COPROC[1]}"
                    read -r -u "${COPROC[0]}"
                    for mount in "$PWD" "$0"; do
                        (for i in {1..100}; do : >"$mount/shared/$BASHPID-$i"; done) &
                        writers+=($!)
                    done
                    wait "${writers[@]}"
                    ls app/program >/dev/null
                    cat app/secrets/key
                    basename "$(readlink /proc/$COPROC_PID/exe)"
                ' '%s'
                """.formatted(
                        pair.there().directory())));
    }

    @Test
    void evictingTheCachesDropsTheKernelsPagesAndIsRefusedToOtherUsers(Pair pair) {
        assertEquals("4 0 True 1", python(pair, """
                import ctypes, mmap
                def cached():
                    with open(a + '/cached', 'rb') as file, mmap.mmap(file.fileno(), 0, mmap.MAP_PRIVATE) as view:
                        pages = (ctypes.c_ubyte * 4)()
                        assert ctypes.CDLL(None).mincore(ctypes.byref(ctypes.c_char.from_buffer(view)), len(view), pages) == 0
                        return sum(page & 1 for page in pages)
                data = os.urandom(4 * os.sysconf('SC_PAGE_SIZE'))
                with open(a + '/cached', 'wb') as file:
                    file.write(data)
                open(a + '/cached', 'rb').read()
                before = cached()
                directory = os.open(a, os.O_RDONLY)
                fcntl.ioctl(directory, 0xdb01)
                after = cached()
                same = open(a + '/cached', 'rb').read() == data
                os.seteuid(65534)
                try:
                    fcntl.ioctl(directory, 0xdb01)
                except OSError as refusal:
                    print(before, after, same, refusal.errno)
                """));
    }
}
