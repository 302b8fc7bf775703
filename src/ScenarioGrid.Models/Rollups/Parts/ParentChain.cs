using ScenarioGrid.Models.Parts.Custody;

namespace ScenarioGrid.Models.Rollups.Parts;

/// <summary>The losses that reach a rollup from the chain on which it settles.</summary>
/// <remarks>
/// Validators who corrupt that chain take everything that the rollup's contracts hold. If the parent is itself a
/// rollup, these contracts lose the same share as its other users.
/// </remarks>
public sealed class ParentChain : Part
{
    /// <summary>True once validators have corrupted the parent chain.</summary>
    public FlagLane ParentIsCorrupted { get; } = FlagLane.Input("chain/stake.isCorrupted", fallback: false);

    /// <summary>True if an attack of the scenario bribed them, which is not part of the annual rate.</summary>
    public FlagLane ParentIsBribed { get; } = FlagLane.Input("chain/stake.isBribed", fallback: false);

    /// <summary>Annual rate at which validators corrupt the parent chain.</summary>
    public Lane<PerYear> ParentCorruptionRate { get; } =
        Lane.Input<PerYear>("chain/stake.corruptionRate", fallback: 0);

    /// <summary>Thefts from a parent rollup.</summary>
    public InheritedLoss InheritedLoss { get; } = new("chain");

    /// <summary>Applies the parent's thefts. Returns the loss that the rate of corruptions does not cover.</summary>
    public Vec Step(int i, Withdrawals funds)
    {
        var byValidators = funds.RealiseLoss(i, ParentIsCorrupted[i], funds.Total(i));
        var lostShare = InheritedLoss.Step(i);
        var withParent = funds.RealiseLoss(i, lostShare > 0, lostShare * funds.Total(i));
        return Vec.Where(ParentIsBribed[i], byValidators) + withParent;
    }

    /// <summary>Returns the route of corrupt validators, if the parent chain names its stake.</summary>
    internal IEnumerable<AttackRoute> GetRoutes(IWiredInstance self, double value) =>
        FindStake(self) is null
            ? []
            : [new("parent validators", "a third of the parent chain's stake", value, ParentCorruptionRate[0][0])];

    /// <summary>Returns the validators of the chain on which an instance settles, or null.</summary>
    internal static IWiredInstance? FindStake(IWiredInstance rollup) =>
        rollup.GetTargets("chain").SelectMany(chain => chain.GetTargets("stake")).FirstOrDefault();
}
