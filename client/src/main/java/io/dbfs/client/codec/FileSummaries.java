package io.dbfs.client.codec;

import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.FileExtents;
import java.util.List;

/**
 * What a cluster knows of many files.
 *
 * @param attributes of the files that were read
 * @param maps the whole extents of some of them, which so need no request when they are opened and read
 */
public record FileSummaries(List<ContentsAttributes> attributes, List<FileExtents> maps) {
    public FileSummaries {
        attributes = List.copyOf(attributes);
        maps = List.copyOf(maps);
    }
}
