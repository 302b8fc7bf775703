using System.Globalization;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Analysis.Search;

/// <summary>A search that suits its campaign: a <see cref="RobustSearch"/> or a <see cref="ReverseStressTest"/>.
/// </summary>
public sealed record SearchRequest
{
    private const string BalanceName = "balance";
    private const string ReverseStressName = "reverse-stress";
    private const string CellPrefix = ReverseStressName + "-";

    private SearchRequest()
    {
    }

    /// <summary>True for a reverse stress test, and false for a search of the sweep.</summary>
    public bool IsReverseStress { get; private init; }

    /// <summary>The cell that a reverse stress test examines, or null for the scenario without its sweep.</summary>
    public long? Cell { get; private init; }

    /// <summary>The name under which the search is submitted, such as "balance" or "reverse-stress-17".</summary>
    public string Name => (IsReverseStress, Cell) switch
    {
        (false, _) => BalanceName,
        (_, null) => ReverseStressName,
        _ => FormattableString.Invariant($"{CellPrefix}{Cell}"),
    };

    /// <summary>Creates the search of a campaign's sweep.</summary>
    /// <exception cref="FormatException">The campaign has nothing to search.</exception>
    public static SearchRequest CreateBalance(Campaign campaign) => RobustSearch.AppliesTo(campaign)
        ? new SearchRequest()
        : throw new FormatException(
            "a search needs objectives or limits, and a sweep of decision variables without 'only'");

    /// <summary>Creates the reverse stress test of a configuration.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="cell">The cell, or null for the current configuration or else the scenario's settings.</param>
    /// <exception cref="FormatException">The cell does not exist, or the campaign has nothing to test.</exception>
    public static SearchRequest CreateReverseStress(Campaign campaign, long? cell)
    {
        var cells = new CellGrid(campaign.Sweep, campaign.Seed).Count;
        if (cell < 0 || cell >= cells)
        {
            throw new FormatException(FormattableString.Invariant($"--cell must be 0 to {cells - 1}"));
        }

        if (campaign.Limits.Count == 0 || StressDirection.FromCampaign(campaign).Count == 0)
        {
            throw new FormatException(
                "there is nothing to test: the campaign needs 'limits', and levels under 'uncertainties' such as "
                + "'SHOCK.severity: [1.2]'; cases with judgedBy give no direction to search");
        }

        return new SearchRequest { IsReverseStress = true, Cell = cell ?? campaign.Current ?? (cells == 1 ? 0 : null) };
    }

    /// <summary>Reads a <see cref="Name"/>. Returns null for null and for <see cref="FollowUp.None"/>.</summary>
    /// <exception cref="FormatException">The name is unknown or does not suit the campaign.</exception>
    public static SearchRequest? Parse(Campaign campaign, string? name) => name switch
    {
        null or FollowUp.None => null,
        BalanceName => CreateBalance(campaign),
        ReverseStressName => CreateReverseStress(campaign, cell: null),
        _ => CreateReverseStress(campaign, ParseCell(name)),
    };

    private static long ParseCell(string name) => name.StartsWith(CellPrefix, StringComparison.Ordinal)
        && long.TryParse(name.AsSpan(CellPrefix.Length), NumberStyles.None, CultureInfo.InvariantCulture, out var cell)
            ? cell
            : throw new FormatException(
                "followUp must be 'none', 'balance', 'reverse-stress', or 'reverse-stress-N' for configuration N");
}
