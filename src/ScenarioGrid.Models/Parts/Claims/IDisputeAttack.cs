namespace ScenarioGrid.Models.Parts.Claims;

/// <summary>The parameters of an attack on <see cref="Disputes"/>, which set the prices of winning one.</summary>
internal interface IDisputeAttack
{
    /// <summary>Capital above which the defenders run out of bonds. It is infinite if they never do.</summary>
    double ExhaustionCapital { get; }

    /// <summary>Share of the challenges in a block that a bribe can exclude.</summary>
    double CensoredShare { get; }

    /// <summary>Returns the bribe per block, given the number of moves that the defenders need.</summary>
    Vec GetBlockPrice(Vec moves);
}
