using ScenarioGrid.Kernel.Inputs;

namespace ScenarioGrid.Kernel.Positions;

/// <summary>The holdings of a fund, and optionally its target weights.</summary>
/// <param name="Assets">The tokens, without the cash. Their names differ, ignoring case.</param>
/// <param name="Cash">The dollars held.</param>
/// <param name="CashTarget">The target weight of the dollars, from 0 to 1.</param>
public sealed record FundHoldings(IReadOnlyList<FundAsset> Assets, double Cash, double CashTarget) : IInputData
{
    /// <summary>The largest number of tokens.</summary>
    public const int MaxAssets = 32;

    /// <summary>The name of the dollars in files, parameters and figures.</summary>
    public const string CashName = "cash";

    /// <summary>The accepted distance of the sum of the target weights from 1, which allows for rounding.</summary>
    public const double TargetTolerance = 5.0001e-4;

    /// <summary>The sum of the target weights. It is 0 if the file states none.</summary>
    public double TargetSum => CashTarget + Assets.Sum(asset => asset.Target);
}
