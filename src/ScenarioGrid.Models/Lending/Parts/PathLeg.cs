namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The holdings of a row in one price factor on each path, in dollars at the book's prices.</summary>
/// <param name="initial">The holdings at the start.</param>
internal struct PathLeg(FactorLeg initial)
{
    /// <summary>Index of the factor. The dollar is the last one.</summary>
    public readonly int Factor = initial.Factor;

    /// <summary>False if the collateral is 0 on all paths and at all times.</summary>
    public readonly bool HasCollateral = initial.Collateral > 0;

    /// <summary>False if the debt is 0 on all paths and at all times.</summary>
    public readonly bool HasDebt = initial.Debt > 0;

    /// <summary>Value of the supplied assets.</summary>
    public Vec Collateral = initial.Collateral;

    /// <summary>Value of the borrowed assets.</summary>
    public Vec Debt = initial.Debt;

    /// <summary>Sum of each supplied value times its liquidation threshold.</summary>
    public Vec Limit = initial.Limit;

    /// <summary>Creates legs that are the same on all paths.</summary>
    public static PathLeg[] From(FactorLeg[] legs) => Array.ConvertAll(legs, leg => new PathLeg(leg));

    /// <summary>Returns the debt of all legs.</summary>
    public static Vec SumDebt(PathLeg[] legs)
    {
        var debt = Vec.Zero;
        foreach (ref readonly var leg in legs.AsSpan())
        {
            debt += leg.Debt;
        }

        return debt;
    }
}
