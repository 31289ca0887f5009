package ha.demo.servers;

import java.util.List;

/**
 * The result of reading a guest's records from both replicas.
 *
 * @param written the number of records whose write was acknowledged
 * @param problems empty if both replicas have every record, and the guest never ran twice
 */
public record RecordAuditResult(String vm, long written, List<String> problems) {}
