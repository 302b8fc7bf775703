using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Tests.Engine.Simulation;

public class WorkerMemoryTests
{
    private const string Text = """
        version: 1
        campaign: memory
        paths: 64
        scenario:
          horizon: 1d
          tick: 1h
          instances:
            eth: {kind: merton-jump-market}
            ethereum: {kind: proof-of-stake-chain}
        objectives:
          robustness: minimise eth.price.mean
        """;

    [Fact]
    public void The_estimate_is_one_block_of_lanes_plus_all_per_path_measure_values()
    {
        var plan = Plan(paths: 1024, block: 64);
        var instances = ScenarioFactory.CreateInstances(plan);
        ScenarioFactory.StartBlock(plan, plan.Cells.Settings(0), instances, 0, null);
        var laneBytes = instances.Sum(i => i.Bytes);
        var valueBytes = (plan.Campaign.Measures.Count + 1) * 1024 * sizeof(double);
        Assert.Equal(laneBytes + valueBytes, WorkerMemory.Estimate(plan));

        // A block that is 16 times as large needs 16 times the lane memory.
        Assert.Equal(16 * laneBytes + valueBytes, WorkerMemory.Estimate(Plan(paths: 1024, block: 1024)));
    }

    [Fact]
    public void The_error_for_too_little_memory_gives_the_number_of_paths_that_fit()
    {
        var plan = Plan(paths: 10_000_000, block: 64);
        const long Budget = 64 << 20;
        var problem = WorkerMemory.CheckBudget(plan, Budget)!;
        var paths = problem.Split("at most ")[1].Split(" paths")[0].Replace(",", "", StringComparison.Ordinal);
        Assert.StartsWith("MEMORY: a worker needs ", problem, StringComparison.Ordinal);
        Assert.Null(WorkerMemory.CheckBudget(Plan(int.Parse(paths, null), 64), Budget));
        Assert.NotNull(WorkerMemory.CheckBudget(Plan(int.Parse(paths, null) + 8, 64), Budget));
    }

    private static ScenarioPlan Plan(int paths, int block) => new(
        TestCampaigns.Parse(Text.Replace("paths: 64", $"paths: {paths}", StringComparison.Ordinal)), block);
}
