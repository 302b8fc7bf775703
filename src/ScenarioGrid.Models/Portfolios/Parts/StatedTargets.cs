using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Models.Portfolios.Parts;

/// <summary>The parameters that a fund's file of holdings adds, such as "targets.BTC".</summary>
internal sealed class StatedTargets
{
    private StatedTargets()
    {
    }

    /// <summary>Target weight of an asset or of the cash. All targets sum to 100 %.</summary>
    public Quantity<Fraction> Target { get; init; }

    /// <summary>Returns the name of the parameter for an asset.</summary>
    public static string GetName(string asset) => $"targets.{asset}";

    /// <summary>Returns the target weight of an asset, or 0 if it has none.</summary>
    public static double Get(AddedParameters targets, string asset) => targets.Find(GetName(asset)) ?? 0;

    /// <summary>Adds a parameter for each asset and for the cash, with the file's target as its default.</summary>
    public static void Add(ParameterChanges changes, FundHoldings holdings)
    {
        var property = typeof(StatedTargets).GetProperty(nameof(Target))!;
        var targets = holdings.Assets.Select(asset => (asset.Name, asset.Target));
        foreach (var (asset, target) in targets.Append((FundHoldings.CashName, holdings.CashTarget)))
        {
            var parameter = new ParameterInfo(
                GetName(asset), Fraction.Info, Low: 0, High: 1, IsInteger: false, Choices: null, target, property);
            changes.Add(parameter with { IsDefaultFromData = true });
        }
    }

    /// <summary>Returns an error if the targets do not sum to 1, or else null.</summary>
    public static string? CheckSum(AddedParameters targets)
    {
        var sum = targets.Values.Sum();
        return Math.Abs(sum - 1) <= FundHoldings.TargetTolerance
            ? null
            : FormattableString.Invariant($"the target weights sum to {100 * sum:0.##} %, not 100 %; ")
                + "correct them under targets, or in the column target of the holdings";
    }
}
