using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Kernel.Positions;
using static ScenarioGrid.Engine.Yaml.YamlText;
using static ScenarioGrid.Starters.StarterYaml;

namespace ScenarioGrid.Starters.Lending;

/// <summary>The withdrawals that test a change of rates, from reserves that are lent up to their kinks.</summary>
/// <param name="reserves">The reserves with loans whose rate curves change.</param>
internal sealed class StarterWithdrawal(IReadOnlyList<Reserve> reserves)
{
    /// <summary>The share of a reserve's deposits that is asked for (assumed).</summary>
    private const double WithdrawnShare = 0.05;

    /// <summary>The share of those deposits that may have to wait (assumed).</summary>
    private const double WaitingShare = 0.01;

    /// <summary>The entries of the stress schedule, which only <see cref="FormatCase"/> enables.</summary>
    public IEnumerable<string> Stress => reserves.Select(reserve =>
        $"- {{at: 1h, name: {GetName(reserve)}, shock: liquidity-flight, venue: lending, "
        + $"asset: {Quote(reserve.Asset.Name)}, fraction: 0 %, halfLife: 10m}}");

    /// <summary>The further lines of the lender. A run of unknown speed would empty a reserve at any rate.</summary>
    public IEnumerable<string> LenderKeys =>
        reserves.Count == 0 ? [] : ["depositRunSpeed: 0 /yr  # ASSUMED: only the stated withdrawal leaves"];

    /// <summary>The limit on the queue, if any rate changes.</summary>
    public IEnumerable<StarterLimit> Limits => reserves.Count == 0 ? [] : [LimitQueue()];

    /// <summary>Returns the withdrawals that a proposal needs.</summary>
    public static StarterWithdrawal Find(BookComparison? proposal)
    {
        var assets = proposal?.Changes.Where(change => change.Setting.IsRate).Select(change => change.Setting.Asset!);
        return new([.. (assets ?? []).Distinct().Select(asset => proposal!.Current[asset]).Where(r => r.Borrowed > 0)]);
    }

    /// <summary>Returns the stress case of the withdrawals, in which no price is shocked.</summary>
    public IEnumerable<string> FormatCase(IEnumerable<StarterShock> shocks)
    {
        var fractions = reserves.Select(reserve => $"{GetName(reserve)}.fraction: {Percent(WithdrawnShare)}");
        string[] settings = [.. fractions, "lending.fillToKink: true", .. shocks.Select(s => $"{s.Name}.severity: 0")];
        const string Comment = "# Borrowers have filled the reserves to their kinks, and depositors leave.";
        return reserves.Count == 0 ? [] : [Comment, $"- {FlowMap(settings)}"];
    }

    private static string GetName(Reserve reserve) =>
        reserve.Asset.Name.All(char.IsAsciiLetterOrDigit) && char.IsAsciiLetter(reserve.Asset.Name[0])
            ? $"{reserve.Asset.Name.ToLowerInvariant()}-withdrawal"
            : $"withdrawal-{reserve.Index}";

    private StarterLimit LimitQueue()
    {
        var deposits = reserves.Sum(reserve => Math.Max(reserve.Supplied, reserve.Borrowed) * reserve.Asset.Price);
        var bound = $"< {Dollars(WaitingShare * deposits)}";
        return new("lending.withdrawalQueue.p95", bound, "ASSUMED: 1 % of the deposits whose rates change");
    }
}
