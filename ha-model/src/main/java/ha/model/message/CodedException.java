package ha.model.message;

/** An exception whose cause has a code, which the job that it fails records. */
public interface CodedException {
  Coded error();
}
