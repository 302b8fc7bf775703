using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Starters.Lending;

/// <summary>An included file that defines the instance <c>lending</c> of a <see cref="StarterCampaign"/>.</summary>
/// <param name="File">The name of the file.</param>
/// <param name="CampaignName">The name of the campaign.</param>
/// <param name="ChainId">The EIP-155 id of the lender's chain.</param>
public sealed record ImportedLender(string File, string CampaignName, long ChainId)
{
    /// <summary>The price factors whose venues the file also defines, each with the price of its venue's token.
    /// </summary>
    public IReadOnlyDictionary<string, double> VenuePrices { get; init; } = new Dictionary<string, double>();

    /// <summary>The lender's <c>initialBadDebt</c> in dollars, for which the limit must allow.</summary>
    public double RealisedBadDebt { get; init; }

    /// <summary>The assets that have the symbol of a major asset, but not its known address.</summary>
    public IReadOnlyCollection<string> LookAlikes { get; init; } = [];

    /// <summary>Returns the name of the venue of a price factor.</summary>
    public static string GetVenueName(string factor) => InstanceNames.Derive(factor) + "-venue";
}
