using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Engine.TimeSteps;

/// <summary>The time grids of cases, which are stored because choosing one starts every instance.</summary>
/// <remarks>The scheduler sees only what is hashed. Unlike a simulation, it reads the levels of all axes.</remarks>
internal static class StoredGrids
{
    /// <summary>Returns the result of <see cref="GridScheduler.Reschedule"/>, or else the campaign itself.</summary>
    public static Campaign Reschedule(
        Campaign campaign, ProbedCase? ownCase, SimulationStore store, out ProbedInstances? probed)
    {
        ProbedInstances? built = null;
        var result = Schedule(
            campaign, (nameof(Reschedule), ownCase), store, own => GridScheduler.Reschedule(own, ownCase, out built));
        probed = built;
        return result;
    }

    /// <summary>Returns a campaign's uniform grid with shorter ticks around its stresses, if that is affordable.
    /// </summary>
    public static TimeGrid Refine(Campaign campaign, SimulationStore store)
    {
        static Campaign Split(Campaign own) =>
            own with { Grid = new GridScheduler(own).Schedule(own.Grid.BaseTick, own.StressTick)?.Grid ?? own.Grid };

        return Schedule(campaign, nameof(Refine), store, Split).Grid;
    }

    /// <param name="campaign">The campaign.</param>
    /// <param name="question">All that the function depends on, apart from its argument.</param>
    /// <param name="store">The store.</param>
    /// <param name="schedule">Returns its argument with the new grid and block time, or null to keep them.</param>
    private static Campaign Schedule(
        Campaign campaign, object question, SimulationStore store, Func<Campaign, Campaign?> schedule)
    {
        var input = SimulationInput.RemoveQuestion(campaign);
        var key = store.IsEmpty ? null : SimulationKey.Create(input, (input, question));
        if (key is not null && store.Find(key.Value) is [var blockSeconds, .. var definition])
        {
            var grid = TimeGrid.FromDefinition(Array.ConvertAll(definition, BitConverter.DoubleToInt64Bits));
            return campaign with { Grid = grid, BlockSeconds = blockSeconds };
        }

        var result = schedule(input with { LoadedWiring = campaign.LoadedWiring }) ?? campaign;
        if (key is not null)
        {
            var numbers = result.Grid.GetDefinition().Select(BitConverter.Int64BitsToDouble);
            store.Add(key.Value, [result.BlockSeconds, .. numbers]);
        }

        return campaign with { Grid = result.Grid, BlockSeconds = result.BlockSeconds };
    }
}
