namespace ScenarioGrid.Testing.Relations;

/// <summary>A metamorphic relation: a change to a campaign, and the effect that it must have on the result.</summary>
public enum Relation
{
    /// <summary>Halving all amounts of money and tokens halves the losses, within 1 %.</summary>
    ScaleMoney,

    /// <summary>Reversing the order of the instances and of the stress schedule changes no figure.</summary>
    Reorder,

    /// <summary>Adding copies of instances that act on nothing changes no figure.</summary>
    AddIdleInstances,

    /// <summary>Splitting an instance or the accounts of a book changes the total loss by at most 3 %.</summary>
    Split,

    /// <summary>A value gives the same figures under <c>instances</c>, under <c>current</c> and in a sweep.</summary>
    /// <remarks>An oracle that a sweep selects also gives the same findings on what the run assumes.</remarks>
    MoveValue,

    /// <summary>Renaming the instances gives no pass.</summary>
    Rename,

    /// <summary>Limiting a sum that consists of the limited measure alone gives no pass.</summary>
    LimitEquivalentMeasure,

    /// <summary>Moving the shocks and attacks from the base case into a stress case gives no pass.</summary>
    MoveIntoStressCase,

    /// <summary>Ending the horizon within a shock or an attack gives no pass.</summary>
    EndWithinStress,

    /// <summary>Ending the horizon after the shocks, but before their loss, gives no pass.</summary>
    EndBeforeLoss,

    /// <summary>Adding a tiny cut of a cap, or of another risk term, to a proposal gives no pass.</summary>
    AddTinyCut,

    /// <summary>Adding limits that always hold, one on an idle instance with a long delay, gives no pass.</summary>
    AddSlackLimits,

    /// <summary>Making random events likelier gives no pass at a short horizon, if the full one fails.</summary>
    RaiseHazards,

    /// <summary>A weaker or more indebted system gets no better status, at the full horizon or a short one.</summary>
    Weaken,
}
