using System.Security.Cryptography;
using System.Text;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Runs;

/// <summary>The meaning of each position in a cell's result.</summary>
/// <remarks>
/// A run stores the names in <c>columns.json</c>. Where there is no such file, the recorded hash of the layout proves
/// that names which were derived from the campaign are the right ones.
/// </remarks>
public static class ResultLayout
{
    private const int HashDigits = 16;

    /// <summary>Computes a hash of the names, units and order of the values in a campaign's results.</summary>
    public static string ComputeHash(Campaign campaign) => ComputeHash(
        campaign, campaign.Measures.Select(measure => (measure.Name, measure.Port.Unit.Symbol)));

    /// <summary>Computes the hash that the campaign would have with other measures.</summary>
    internal static string ComputeHash(Campaign campaign, IEnumerable<(string Name, string Unit)> measures)
    {
        string[] lines =
        [
            .. measures.Select(measure => $"{measure.Name} {measure.Unit}"),
            .. campaign.Statistics,
            .. campaign.StressCases.Axes.Select(axis => axis.Name),
            .. campaign.StressCases.All.Select(stressCase => FormattableString.Invariant($"{stressCase.Uncertainty}")),
        ];
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', lines)));
        return Convert.ToHexStringLower(hash)[..HashDigits];
    }
}
