using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Tests.Engine.Diagnostics;

public sealed class HeapShareTests
{
    [Fact]
    public void All_shares_together_fit_into_the_heap()
    {
        var properties = typeof(HeapShare).GetProperties().Where(p => p.PropertyType == typeof(HeapShare));
        var shares = properties.Select(p => (HeapShare)p.GetValue(null)!).ToList();

        Assert.Contains(HeapShare.Workers, shares);
        Assert.InRange(shares.Sum(share => share.Bytes), 0, HeapShare.HeapBytes);
    }

    [Fact]
    public void A_state_that_one_of_two_workers_can_hold_can_also_be_loaded() =>
        Assert.InRange(WorkerMemory.GetBudget(workers: 2), 1, HeapShare.Loading.Bytes);
}
