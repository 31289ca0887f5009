package ha.daemon.secret;

import ha.api.FencePasswordChange;
import ha.api.FencePasswordChanged;
import ha.api.KeyRenewal;
import ha.api.KeyRenewed;
import ha.api.MailSetup;
import ha.api.MailTested;
import ha.api.NodeSecrets;
import ha.api.NodeSecrets.Trial;
import ha.api.Refusal;
import ha.api.SecretStep;
import ha.core.api.LocalHandlers.SecretChangeCalls;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.core.call.DaemonError;
import ha.daemon.alert.MailTrials;
import ha.model.NodeName;
import ha.model.json.Json;
import ha.model.message.Fix;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Handles the API calls that change secrets. Thread-safe and blocking. */
public final class SecretCalls implements SecretChangeCalls {

  private final NodeName self;
  private final LocalClusterKeys keys;

  private final Function<ApiCall, CompletableFuture<ApiReply>> api;
  private final LocalPasswords passwords;
  private final MailTrials mail;
  private final SecretEncryption letterbox = new SecretEncryption();

  /**
   * @param api answers calls, forwarding them to their target nodes
   */
  public SecretCalls(
      NodeName self,
      LocalClusterKeys keys,
      FenceDevices devices,
      MailTrials mail,
      Function<ApiCall, CompletableFuture<ApiReply>> api) {
    this.self = self;
    this.keys = keys;

    this.passwords = new LocalPasswords(devices);
    this.mail = mail;
    this.api = api;
  }

  @Override
  public KeyRenewed renewKey(KeyRenewal wanted, String author) throws Refusal {
    return new KeyChange(new NodeRequests(api, author)).run(wanted, keys.fresh());
  }

  @Override
  public FencePasswordChanged changePassword(FencePasswordChange wanted, String author)
      throws Refusal {
    return new PasswordChange(self, new NodeRequests(api, author)).run(wanted);
  }

  @Override
  public MailTested setUpMail(MailSetup wanted, String author) throws Refusal {
    return new MailChange(self, new NodeRequests(api, author)).run(wanted);
  }

  @Override
  public NodeSecrets runStep(SecretStep step) throws Refusal, InterruptedException {
    List<String> names = List.of();
    Optional<Trial> trial = Optional.empty();
    switch (step) {
      case SecretStep.Look _ -> {}
      case SecretStep.LookAtKeys _ -> names = keys.names();
      case SecretStep.AcceptKey s -> keys.accept(letterbox.open(s.letter()));
      case SecretStep.SealWithKey s -> keys.sealWith(s.key());
      case SecretStep.KeepOnlyKey s -> keys.keepOnly(s.key());
      case SecretStep.ProposePassword s ->
          passwords.propose(s.device(), letterbox.open(s.letter()), s.alone());
      case SecretStep.TryPassword s -> trial = Optional.of(passwords.attempt(s.device()));
      case SecretStep.ChangeAtDevice s -> trial = Optional.of(passwords.changeAtDevice(s.device()));
      case SecretStep.TakePassword s -> passwords.take(s.device());
      case SecretStep.DropPassword s -> passwords.drop(s.device());
      case SecretStep.TryMail s ->
          trial = Optional.of(mail.send(mailSetup(s.letter()), s.cluster(), s.author()));
      case SecretStep.StoreMail s -> store(mailSetup(s.letter()));
    }
    return new NodeSecrets(self, letterbox.address(), names, trial);
  }

  private MailSetup mailSetup(String letter) {
    return Json.read(letterbox.open(letter), MailSetup.class);
  }

  private void store(MailSetup setup) throws Refusal {
    try {
      mail.store(setup);
    } catch (IOException e) {
      throw new Refusal(
          DaemonError.NODE_FILE_ERROR,
          "the mail settings cannot be written: " + e.getMessage(),
          Fix.advice("the configuration is unchanged; fix the cause, and repeat the command"));
    }
  }
}
