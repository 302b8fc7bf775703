namespace ScenarioGrid.Engine.Inputs.Positions;

/// <summary>The units of the amounts in a file of positions.</summary>
public enum AmountUnits
{
    /// <summary>Whole tokens. Amounts that are implausibly large or small are reported as errors.</summary>
    Unstated,

    /// <summary>Whole tokens, as confirmed by the user, however large or small the amounts are.</summary>
    Tokens,

    /// <summary>A token's smallest units, such as wei. The assets' column <c>decimals</c> converts them.</summary>
    Base,
}
