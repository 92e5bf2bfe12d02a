/**
 * Records concurrent calls, and checks their results by replaying them in the order of the Raft logs. Start with
 * {@link HistoryRecorder} and {@link HistoryChecker}. {@link FaultsHistoryIT} runs the check under faults.
 */
@NullMarked
package io.dbfs.test.history;

import org.jspecify.annotations.NullMarked;
