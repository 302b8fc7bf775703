namespace ScenarioGrid.Kernel.Components;

/// <summary>A figure that <see cref="FreeCredit"/> reports for each path.</summary>
public enum CreditFact
{
    /// <summary>The largest free credit that counted, in dollars.</summary>
    Loss,

    /// <summary>The index of its oracle.</summary>
    Oracle,

    /// <summary>That oracle's price divided by the market price.</summary>
    Ratio,

    /// <summary>The index of the pledged asset, or -1.</summary>
    Asset,

    /// <summary>The time in seconds at which that gap opened.</summary>
    Onset,

    /// <summary>1 if a borrower was staged at that time, but was not shown to take all that it could.</summary>
    IsStaged,

    /// <summary>The start in seconds of the latest period in which loans could not be liquidated.</summary>
    StuckFrom,

    /// <summary>The end of that period, or 0 if there was none.</summary>
    StuckUntil,
}
