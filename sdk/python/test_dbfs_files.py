"""Tests of dbfs_files.py at the gateways of $DBFS_GATEWAYS. PythonClientIT starts them, and closes the first one when asked to."""

import hashlib
import io
import os
import random
import unittest
from concurrent import futures

import grpc

import dbfs_files

GATEWAYS = os.environ["DBFS_GATEWAYS"].split(",")


class Interrupting(io.BytesIO):
    """A file that has the first gateway closed when half of it has been read."""

    closed_gateway = False

    def read(self, size=-1):
        if not self.closed_gateway and self.tell() > len(self.getbuffer()) // 2:
            print("close a gateway", flush=True)
            assert input() == "closed"
            self.closed_gateway = True
        return super().read(size)


def created(changes):
    return (change for change in changes if change.type == "CREATED")


class ClientTest(unittest.TestCase):
    def setUp(self):
        self.files = dbfs_files.Client(GATEWAYS, "1000:100", timeout=60)
        self.addCleanup(self.files.close)

    def test_files_are_uploaded_listed_downloaded_and_deleted(self):
        data = random.Random(1).randbytes(3_000_000)

        sent = self.files.upload("/a/b/f", data, mode=0o640, mtime_nanos=5, sha256=hashlib.sha256(data).digest())
        self.files.upload("/a/g", io.BytesIO(b"small"))

        self.assertEqual((len(data), 0o640, 5, 1000), (sent.size, sent.mode, sent.mtime_nanos, sent.uid))
        self.assertEqual(data, self.files.download("/a/b/f"))
        self.assertEqual(data[7:19], self.files.download("/a/b/f", offset=7, length=12))
        target = io.BytesIO()
        self.assertEqual(sent.inode, self.files.download("/a/b/f", target).inode)
        self.assertEqual(data, target.getvalue())
        self.assertEqual([b"/a/b", b"/a/g"], [file.path for file in self.files.list("/a")])
        self.assertEqual({b"/a/b", b"/a/b/f", b"/a/g"}, {file.path for file in self.files.list(b"/a", recursive=True)})
        self.assertEqual({b"/a/b", b"/a/b/f", b"/a/g"}, {file.path for file in self.files.list(b"/a", owner=1000)})
        self.files.make_directory("/a/empty")
        self.assertEqual(self.files.make_directory("/a/empty").inode, self.files.stat("/a/empty").inode)
        self.assertEqual(5, self.files.delete("/a", recursive=True))

    def test_files_are_updated_and_tagged(self):
        self.files.upload("/u", b"0123456789")
        self.files.update("/u", write=(3, b"abc"))
        self.files.update("/u", append=b"end")
        self.files.update("/u", truncate=12)
        self.assertEqual(0o600, self.files.update("/u", mode=0o600).mode)
        self.files.update("/u", rename="/v")
        self.assertEqual(b"012abc6789en", self.files.download("/v"))
        self.assertEqual({"colour": b"blue"}, self.files.tags("/v", {"colour": "blue", "none": None}))
        self.assertEqual({"colour": b"blue"}, self.files.tags("/v"))
        with self.assertRaisesRegex(ValueError, "mode, truncate|truncate, mode"):
            self.files.update("/v", truncate=0, mode=0)

    def test_changes_are_watched_from_now_on_a_cursor_or_a_time(self):
        self.files.make_directory("/seen")
        begin = self.files.stat("/seen").mtime_nanos / 1e9
        changes = self.files.watch("/seen")
        self.files.make_directory("/seen/a")
        first = next(created(changes))
        changes.close()
        self.files.make_directory("/seen/b")

        later = self.files.watch("/seen", cursor=first.cursor)
        self.assertEqual((b"/seen/a", "DIRECTORY", 1000), (first.path, first.file_type, first.uid))
        self.assertEqual(b"/seen/b", next(created(later)).path)
        since = created(self.files.watch("/seen", since=begin - 1))
        self.assertEqual([b"/seen/a", b"/seen/b"], [next(since).path, next(since).path])
        with self.assertRaisesRegex(dbfs_files.DbfsError, "EINVAL"):
            self.files.watch("/seen", cursor="nonsense")

    def test_failures_have_the_reason(self):
        for reason, call in [
            ("ENOENT", lambda: self.files.stat("/missing")),
            ("ENOENT", lambda: list(self.files.list("/missing"))),
            ("ENOENT", lambda: self.files.download("/missing")),
            ("EINVAL", lambda: self.files.stat("relative")),
            ("EBADMSG", lambda: self.files.upload("/x", b"data", sha256=bytes(32))),
        ]:
            with self.subTest(reason), self.assertRaises(dbfs_files.DbfsError) as caught:
                call()
            self.assertEqual(reason, caught.exception.reason)

    def test_a_source_that_fails_leaves_a_transfer_that_can_be_continued(self):
        class Failing(io.BytesIO):
            def read(self, size=-1):
                if self.tell() > 1_500_000:
                    raise OSError("bad disk")
                return super().read(size)

        data = random.Random(2).randbytes(3_000_000)
        with self.assertRaisesRegex(OSError, "bad disk"):
            self.files.upload("/continued", Failing(data))
        transfer = next(one for one in self.files.transfers() if one.destination.path == b"/continued")

        self.assertEqual(transfer.inode, self.files.upload(None, data, transfer=transfer).inode)

        self.assertEqual(data, self.files.download("/continued"))
        self.files.cancel(transfer)

    def test_z_uploading_and_watching_go_on_when_the_gateway_is_closed(self):
        """The last one: the first gateway stays closed."""
        data = random.Random(3).randbytes(20_000_000)
        source = Interrupting(data)
        names = [f"/watched/{i}".encode() for i in range(20)]
        self.files.make_directory("/watched")
        changes = created(self.files.watch("/watched"))
        for name in names[:10]:
            self.files.make_directory(name)
        seen = [next(changes).path for _ in range(5)]

        self.files.upload("/large", source, sha256=hashlib.sha256(data).digest())
        for name in names[10:]:
            self.files.make_directory(name)

        self.assertTrue(source.closed_gateway)
        self.assertEqual(names, seen + [next(changes).path for _ in range(15)])
        self.assertEqual(data, self.files.download("/large"))
        self.assertNotIn(b"/large", [transfer.destination.path for transfer in self.files.transfers()])


class _Found(dbfs_files._grpc.FilesServicer):
    """A gateway whose searches have three replies, the second one empty."""

    def __init__(self):
        self.requests = []

    def Search(self, request, context):
        self.requests.append(request)
        pb = dbfs_files._pb
        if request.text == b"refused":
            context.set_trailing_metadata((("dbfs-reason", "EINVAL"),))
            context.abort(grpc.StatusCode.INVALID_ARGUMENT, "as told")
        paths, cursor = {"": ([b"/a", b"/b"], "1"), "1": ([], "2"), "2": ([b"/c"], "")}[request.cursor]
        return pb.SearchReply(files=[pb.FileInfo(path=path) for path in paths], next=cursor)


class _Overloaded(dbfs_files._grpc.FilesServicer):
    """Refuses the first update with a retry hint."""

    def __init__(self):
        self.updates = 0

    def Stat(self, request, context):
        return dbfs_files._pb.FileInfo()

    def Update(self, request, context):
        self.updates += 1
        if self.updates == 1:
            context.set_trailing_metadata((("dbfs-reason", "EAGAIN"), ("dbfs-retry-millis", "10")))
            context.abort(grpc.StatusCode.RESOURCE_EXHAUSTED, "busy")
        return dbfs_files._pb.FileInfo()


class _StillClosing(dbfs_files._grpc.FilesServicer):
    """Refuses the first upload, whose call then occupies the transfer until its client takes it back."""

    def __init__(self):
        self.state = "new"

    def BeginTransfer(self, request, context):
        return dbfs_files._pb.Transfer(id="1")

    def ResumeTransfer(self, request, context):
        if request.own:
            self.state = "resumed"
        return dbfs_files._pb.Transfer(id="1")

    def Upload(self, messages, context):
        context.send_initial_metadata(())
        list(messages)
        if self.state == "new":
            self.state = "busy"
            context.set_trailing_metadata((("dbfs-reason", "EAGAIN"), ("dbfs-retry-millis", "10")))
            context.abort(grpc.StatusCode.RESOURCE_EXHAUSTED, "overloaded")
        if self.state == "busy":
            context.set_trailing_metadata((("dbfs-reason", "EBUSY"),))
            context.abort(grpc.StatusCode.FAILED_PRECONDITION, "busy")
        return dbfs_files._pb.FileInfo(inode=7)


class OverloadTest(unittest.TestCase):
    def connect(self, gateway):
        server = grpc.server(futures.ThreadPoolExecutor(1))
        dbfs_files._grpc.add_FilesServicer_to_server(gateway, server)
        port = server.add_insecure_port("127.0.0.1:0")
        server.start()
        self.addCleanup(server.stop, None)
        return dbfs_files.Client([f"127.0.0.1:{port}"], "1000:100", timeout=60)

    def test_a_refused_upload_takes_its_transfer_back(self):
        with self.connect(_StillClosing()) as files:
            self.assertEqual(7, files.upload("/f", b"a").inode)

    def test_an_append_that_was_refused_with_a_retry_hint_is_repeated(self):
        gateway = _Overloaded()

        with self.connect(gateway) as files:
            files.update("/f", append=b"a")

        self.assertEqual(2, gateway.updates)


class SearchTest(unittest.TestCase):
    def setUp(self):
        self.gateway = _Found()
        server = grpc.server(futures.ThreadPoolExecutor(1))
        dbfs_files._grpc.add_FilesServicer_to_server(self.gateway, server)
        port = server.add_insecure_port("127.0.0.1:0")
        server.start()
        self.addCleanup(server.stop, None)
        self.files = dbfs_files.Client([f"127.0.0.1:{port}"], "1000:100", timeout=60)
        self.addCleanup(self.files.close)

    def test_all_replies_of_a_search_are_read(self):
        self.assertEqual([b"/a", b"/b", b"/c"], [file.path for file in self.files.search("x", fresh=True)])
        self.assertEqual([("", True), ("1", False), ("2", False)], [(one.cursor, one.fresh) for one in self.gateway.requests])

    def test_conditions_are_those_of_the_service(self):
        tags = {"state": "final", "draft": None}
        next(self.files.search(name="*.c", owner=0, types=["REGULAR", "SYMLINK"], max_size=0, modified_from=1.5, tags=tags, order="size"))

        request = self.gateway.requests[0]
        self.assertEqual((b"/", b"", b"*.c", [1, 3], 1), (request.below, request.text, request.name, list(request.types), request.order))
        self.assertEqual((0, 0, 1_500_000_000), (request.owner, request.max_size, request.modified_from_nanos))
        given = [name for name in ("owner", "group", "min_size", "max_size", "modified_to_nanos") if request.HasField(name)]
        self.assertEqual(["owner", "max_size"], given)
        self.assertEqual([("state", True, b"final"), ("draft", False, b"")], [(t.key, t.HasField("value"), t.value) for t in request.tags])

    def test_what_is_refused_has_a_reason(self):
        with self.assertRaisesRegex(dbfs_files.DbfsError, "EINVAL: as told"):
            next(self.files.search("refused"))


if __name__ == "__main__":
    unittest.main()
