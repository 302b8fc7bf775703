namespace ScenarioGrid.Kernel.Margin;

/// <summary>A term of a <see cref="MarginMarket"/> that a proposal can change.</summary>
public enum MarketTerm
{
    /// <summary>The initial margin of a tier.</summary>
    InitialMargin,

    /// <summary>The maintenance margin of a tier.</summary>
    MaintenanceMargin,

    /// <summary>The value at which a tier other than the first starts.</summary>
    Start,

    /// <summary>The cap on each side of the market.</summary>
    OpenInterestCap,
}
