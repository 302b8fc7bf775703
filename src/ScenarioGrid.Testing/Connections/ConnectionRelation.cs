namespace ScenarioGrid.Testing.Connections;

/// <summary>A metamorphic relation between two ways in which an event can reach a <see cref="Connection"/>.</summary>
public enum ConnectionRelation
{
    /// <summary>Pausing the provider, halting its chain and stopping its host have the same effect.</summary>
    StoppagesAgree,

    /// <summary>Every stoppage of the provider changes some measure of the consumer.</summary>
    StoppageArrives,

    /// <summary>A theft of all that the provider holds changes some measure of the consumer.</summary>
    TheftArrives,

    /// <summary>An instance moves no money while the chain that it names is halted.</summary>
    HaltStopsMoney,

    /// <summary>An instance that uses the gas of its chain is affected by the price of gas.</summary>
    GasIsPaid,

    /// <summary>Under a frozen oracle, a gradual move loses as much as a jump of the same size.</summary>
    GradualMoveLosesAsMuch,

    /// <summary>A run on the provider lowers no prize and no loss by more than it pays out.</summary>
    RunLowersNoLoss,

    /// <summary>A provider that has lost everything is no better than one that has closed for good.</summary>
    EmptyIsNoBetterThanClosed,

    /// <summary>The loss that an attack causes to its victims is a declared loss of some instance.</summary>
    VictimLossIsDeclared,

    /// <summary>Quiet time without requests does not lower a mean wait.</summary>
    QuietTimeLowersNoWait,

    /// <summary>Splitting the consumer into equal parts that share the provider lowers no loss.</summary>
    SplitLowersNoLoss,

    /// <summary>Splitting a consumer that works for the provider, as a hedger does, does not help it.</summary>
    SplitDoesTheWorkOnce,

    /// <summary>Stopping a source of prices raises no value of the consumer and lowers no drawdown.</summary>
    StalePriceHidesNoLoss,

    /// <summary>If a fall harms the consumer, a larger one raises no value and lowers no drawdown.</summary>
    LargerFallHidesNoLoss,

    /// <summary>Stopping the provider on which the consumer's defenders run costs as much as removing them.</summary>
    StoppedDefenderIsAbsent,
}
