using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;

namespace ScenarioGrid.Analysis.Refinement;

/// <summary>
/// The computation of the positions that become liquidatable at once with the recommended configuration, the next step
/// and the options.
/// </summary>
/// <remarks>
/// The positions are those with which the current configuration starts, even if the campaign lets users adapt to each
/// configuration. Only initial states are compared, so no tick is simulated.
/// </remarks>
internal sealed class ChangeCostStep : IDecisionStep
{
    /// <inheritdoc/>
    public string Name => "cost of the change";

    /// <inheritdoc/>
    public DecisionEvidence? Advance(DecisionState state, ICaseRunner runner)
    {
        if (state.Frontier.Recommendation is not { Current: { } current } recommendation)
        {
            return null;
        }

        var known = state.Evidence.ChangeCosts;
        EvaluatedCell?[] named =
            [recommendation.Cell, recommendation.NextStep, .. recommendation.Options.Select(option => option.Cell)];
        var cells = named.OfType<EvaluatedCell>().Select(cell => cell.Index)
            .Except(known.Select(cost => cost.Cell).Append(current.Index));
        var costs = Compute(state.Campaign, current.Index, [.. cells]);
        return costs.Count == 0 ? null : state.Evidence with { ChangeCosts = [.. known, .. costs] };
    }

    /// <summary>Computes the costs of moving to some cells, for every instance that starts with positions.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="current">The cell that supplies the positions. It must have been simulated without error.</param>
    /// <param name="cells">The cells that supply the liquidation rules. The same condition applies.</param>
    public static IReadOnlyList<ChangeCost> Compute(Campaign campaign, long current, IReadOnlyList<long> cells)
    {
        if (cells.Count == 0)
        {
            return [];
        }

        var plan = new ScenarioPlan(campaign.WithoutFilledCaps(), Vec.MaxWidth);
        var present = Start(plan, current);
        var hasHolders = present.Any(instance => instance.Component is IPositionHolder);
        var costs = new List<ChangeCost>();
        foreach (var cell in cells)
        {
            costs.AddRange(CompareBooks(plan, current, cell));
            foreach (var (before, after) in present.Zip(hasHolders ? Start(plan, cell) : []))
            {
                if (after.Component is IPositionHolder holder
                    && holder.GetNewlyLiquidatable(before.Component) is (var liquidatable, > 0 and var total))
                {
                    costs.Add(new ChangeCost(cell, after.Name, Math.Min(liquidatable, total), total));
                }
            }
        }

        return costs;
    }

    /// <summary>Computes the costs for lenders with several assets, account by account.</summary>
    private static IEnumerable<ChangeCost> CompareBooks(ScenarioPlan plan, long current, long cell)
    {
        foreach (var (index, lender) in plan.Campaign.Instances.Index())
        {
            PositionBook? GetBook(long of) =>
                lender.Kind.GetBook(plan.GetParameterValues(index, plan.Cells.Settings(of)));

            if (GetBook(current) is { Pricing: not null } book)
            {
                var total = BookReserves.Get(book).All.Sum(reserve => reserve.ListedDebt * reserve.Asset.Price);
                var forced = ForcedLiquidations.Compute(book, GetBook(cell)!);
                yield return new ChangeCost(cell, lender.Name, Math.Min(forced.Debt, total), total);
            }
        }
    }

    private static Instance[] Start(ScenarioPlan plan, long cell)
    {
        var instances = ScenarioFactory.CreateInstances(plan);
        ScenarioFactory.StartBlock(plan, plan.Cells.Settings(cell), instances, blockIndex: 0, last: null);
        return instances;
    }
}
