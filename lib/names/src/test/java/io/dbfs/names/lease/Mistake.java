package io.dbfs.names.lease;

/** Errors that the code around holder, journal and recalls could have, each of which the model finds. */
enum Mistake {
    NONE,
    NEW_LEADER_REVOKES_AT_ONCE,
    DIRECT_REQUEST_OVERTAKES_JOURNAL,
    GRANT_BEFORE_CACHES_ARE_DROPPED,
    IDS_GIVEN_TWICE,
    /** A directory is moved although the target's ancestors were only read. The supernode refuses that before two mounts can make a cycle. */
    ANCESTORS_NOT_LEASED,
    /** A lease is asked for while its earlier return is still in the journal. */
    GRANT_OVERTAKES_RETURN,
    /** A grant arrives after its lease was recalled and returned. */
    LATE_GRANT_ACCEPTED,
    BATCH_WITHOUT_PREDECESSOR,
    HOLDER_IGNORES_ITS_TIME,
    READ_IGNORES_LEASES,
    NAMES_BEFORE_CONTENTS,
    SYNC_WITHOUT_ANSWER,
    /** A mount that was only paused loses what it had not shipped. */
    REVOCATION_DISCARDS_JOURNAL,
    /** A replayed entry removes whichever inode has the name by now. */
    REPLAY_WITHOUT_PRECONDITIONS,
    /** A change that a lease was in the way of gets that outcome again for each retry. */
    CONFLICT_IS_REMEMBERED
}
