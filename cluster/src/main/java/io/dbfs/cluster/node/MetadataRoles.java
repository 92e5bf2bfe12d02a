package io.dbfs.cluster.node;

import io.dbfs.cluster.leader.ClusterLeader;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.cluster.mirror.MirrorWorker;
import java.util.Optional;

/** A node's roles as metadata replica, leader and mirror worker. All are absent on a node that only stores chunks. */
record MetadataRoles(Optional<ContentsGroup> group, Optional<ClusterLeader> leader, Optional<MirrorWorker> mirror) {}
