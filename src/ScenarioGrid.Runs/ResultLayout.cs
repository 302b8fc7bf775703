using System.Security.Cryptography;
using System.Text;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Runs;

/// <summary>The meaning of each position in a cell's result.</summary>
/// <remarks>
/// Results contain no names. Run folders and clusters therefore record a hash of the layout, which a reader compares
/// with its own.
/// </remarks>
public static class ResultLayout
{
    private const int HashDigits = 16;

    /// <summary>Computes a hash of the names, units and order of the values in a campaign's results.</summary>
    public static string ComputeHash(Campaign campaign)
    {
        string[] lines =
        [
            .. campaign.Measures.Select(measure => $"{measure.Name} {measure.Port.Unit.Symbol}"),
            .. campaign.Statistics,
            .. campaign.StressCases.Axes.Select(axis => axis.Name),
            .. campaign.StressCases.All.Select(stressCase => FormattableString.Invariant($"{stressCase.Uncertainty}")),
        ];
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', lines)));
        return Convert.ToHexStringLower(hash)[..HashDigits];
    }
}
