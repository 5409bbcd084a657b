package tallygate.gateway.core;

import tallygate.gateway.jdbc.Codes;
import tallygate.gateway.jdbc.ModuleCodes;
import tallygate.gateway.task.LastOutcome;
import tallygate.gateway.task.PaymentFlag;
import tallygate.gateway.task.Suspicion;
import tallygate.gateway.task.TaskState;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;
import tallygate.gateway.task.work.ProbeStore;

/** Names the numbers in this module's tables. */
public final class CoreCodes implements ModuleCodes {
    @Override
    public void addTo(Codes codes) {
        codes.add("task", TaskStatus.values(), TaskStatus::code);
        codes.add("wait", WaitReason.values(), WaitReason::code);
        codes.add("suspicion", Suspicion.values(), Suspicion::code);
        codes.add("end", TaskState.StoredEnd.values(), TaskState.StoredEnd::code);
        codes.add("outcome", LastOutcome.values(), LastOutcome::code);
        codes.add("flag", PaymentFlag.values(), PaymentFlag::bit);
        codes.add("cause", ProbeStore.Cause.values(), ProbeStore.Cause::code);
        codes.add("answer", ProbeStore.Answer.values(), ProbeStore.Answer::code);
    }
}
