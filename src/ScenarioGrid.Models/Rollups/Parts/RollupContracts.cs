using ScenarioGrid.Models.Parts.Custody;

namespace ScenarioGrid.Models.Rollups.Parts;

/// <summary>The contracts that hold a rollup's funds on the parent chain.</summary>
/// <remarks>
/// <code>
/// stolen = all value locked      per exploited bug, per hostile upgrade and if validators corrupt the parent chain
/// </code>
/// <para>A bug is assumed to bypass the withdrawal delay, so that no council can freeze its theft.</para>
/// </remarks>
public sealed class RollupContracts(BugParameters bugs, OwnerParameters owner) : Part
{
    /// <summary>Bugs in the contracts.</summary>
    public ContractBugs ContractBugs { get; } = new(bugs);

    /// <summary>Owner of the contracts.</summary>
    public UpgradeOwner UpgradeOwner { get; } = new(owner);

    /// <summary>Thefts on the parent chain.</summary>
    public ParentChain ParentChain { get; } = new();

    /// <summary>Returns the annual rate of exploited bugs, hostile upgrades and corruptions of the parent.</summary>
    public Vec GetLossRate(int i) => bugs.BugRate + UpgradeOwner.CaptureRate[i] + ParentChain.ParentCorruptionRate[i];

    /// <summary>Applies the tick's thefts. Returns the loss that no annual rate covers.</summary>
    public Vec Step(in Tick tick, int i, Withdrawals funds, Mask chainUp)
    {
        var withParent = ParentChain.Step(i, funds);
        var bug = ContractBugs.Step(tick, i);
        var isExploited = bug.HasAccess & chainUp;
        var stolen = funds.RealiseLoss(i, isExploited | UpgradeOwner.IsCaptured(i), funds.Total(i));
        ContractBugs.Fix(i, isExploited);
        UpgradeOwner.Secured[i] = funds.Total(i);
        return Vec.Where(bug.IsStaged | UpgradeOwner.IsStagedCapture[i], stolen) + withParent;
    }

    internal IEnumerable<AttackRoute> GetRoutes(IWiredInstance self, double value) =>
    [
        ContractBugs.GetRoute(self, value),
        .. UpgradeOwner.GetRoutes(self, value),
        .. ParentChain.GetRoutes(self, value),
    ];
}
