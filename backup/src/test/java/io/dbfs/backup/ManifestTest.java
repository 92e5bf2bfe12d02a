package io.dbfs.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.text.ByteText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ManifestTest {
    /** Backups with this document must stay readable. */
    private static final String FORMAT_1 = """
{"format": 1,
 "settings": {
  "quotas": [{"kind": "directory", "path": "/a", "id": 0, "bytes": 1, "inodes": 2}],
  "exports": [{"name": "e", "path": "/a", "read_only": true, "no_delete": true, "squash": "SQUASH_ROOT",
               "anonymous_uid": 4000000000, "anonymous_gid": 2, "from": ["10.0.0.0/8"]}],
  "users": [{"name": "u", "uid": 1, "gid": 2, "groups": [3]}],
  "snapshot_schedule": [{"interval_seconds": 3600, "keep": 24}],
  "backup_targets": []},
 "entries": [
  {"path": "/%ff%25ff", "flags": 16, "policy": {"directory": true, "replicas": 3, "mirrored": true}},
  {"path": "/l", "xattrs": [{"name": "trusted.a", "base64": "AA=="}],
   "node": {"inode": 5, "links": 2, "mode": 41471, "uid": 1, "gid": 2, "device": 0, "mtime_nanos": -1, "target": "%fe"}},
  {"path": "/lost", "unreadable": "input/output error"}]}
""";

    @TempDir
    Path directory;

    @Test
    void theFirstFormatIsReadAndWrittenWithoutLoss() throws IOException {
        Manifest stored = new Manifest(Files.writeString(directory.resolve("stored"), FORMAT_1));
        List<Manifest.Entry> entries = new ArrayList<>();
        stored.forEach(entries::add);
        assertEquals(
                ByteString.fromHex("2fff256666"), ByteText.encode(entries.get(0).path()));

        Manifest copy = new Manifest(directory.resolve("copy"));
        copy.write(stored.settings(), entries::forEach);
        assertEquals(JsonParser.parseString(FORMAT_1), JsonParser.parseString(Files.readString(copy.file())));
    }

    @Test
    void aLaterFormatIsRefused() throws IOException {
        Manifest later = new Manifest(Files.writeString(directory.resolve("later"), "{\"format\": 2}"));
        assertThrows(CommandFailure.class, later::settings);
    }
}
