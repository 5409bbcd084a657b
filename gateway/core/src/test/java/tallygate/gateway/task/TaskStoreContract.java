package tallygate.gateway.task;

/** The complete contract, run against the in-memory store and real databases. */
public interface TaskStoreContract
        extends IntakeContract,
                DuplicateContract,
                ClaimContract,
                OrderContract,
                LaneContract,
                ShopContract,
                OutcomeContract,
                ResultContract,
                AdminContract,
                RejectedContract,
                NodeContract {}
