namespace ScenarioGrid.Kernel.Components;

/// <summary>What a campaign states about the <see cref="FreeCredit"/> of one instance.</summary>
/// <param name="AcceptedAssets">The collaterals whose total failure a limit accepts.</param>
/// <param name="AcceptedLoss">The dollars that a limit on <c>pricedLoss</c> accepts through its oracles.</param>
/// <param name="StatesResources">True if a staged borrower has a stated budget and speed, and all the venues.</param>
/// <param name="EndOfScenario">The time in seconds after which the case is only continued.</param>
public sealed record CreditScope(
    IReadOnlySet<string> AcceptedAssets, double AcceptedLoss, bool StatesResources, double EndOfScenario);
