package io.dbfs.cluster.node;

import io.dbfs.cluster.leader.ClusterLeader;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.cluster.mirror.MirrorWorker;
import java.util.Optional;

/** What a node has of its cluster's metadata and leadership; all absent from one that only stores chunks. */
record MetadataRoles(Optional<ContentsGroup> group, Optional<ClusterLeader> leader, Optional<MirrorWorker> mirror) {}
