using ScenarioGrid.Models.Formulas.Queueing;

namespace ScenarioGrid.Models.Tests.Formulas.Queueing;

/// <summary>
/// The reference cases, identified by their ids, are in src/ScenarioGrid.Models/References/queueing.txt.
/// </summary>
public class BoundedLoadTests
{
    [Fact]
    public void The_capacity_is_the_share_rounded_up() =>
        ReferenceCases.Check("Q23", BoundedLoad.Capacity(inFlight: 1000, weight: 1, totalWeight: 64, factor: 1.25)[0]);

    [Fact]
    public void No_server_exceeds_its_capacity_for_any_keys() =>
        Gen.Int[0, 63].Array[1000].Sample(hashedServers =>
        {
            var loads = new int[64];
            for (var m = 1; m <= hashedServers.Length; m++)
            {
                // Half of the keys hash to the same server.
                var server = m % 2 == 0 ? 7 : hashedServers[m - 1];
                var capacity = BoundedLoad.Capacity(m, weight: 1, totalWeight: 64, factor: 1.25)[0];
                while (loads[server] >= capacity)
                {
                    server = (server + 1) % loads.Length;
                }

                loads[server]++;
                Assert.True(loads.Max() <= capacity);
            }
        }, iter: 20);

    [Fact]
    public void Servers_with_more_weight_have_more_capacity() =>
        Assert.Equal((25.0, 13.0),
            (BoundedLoad.Capacity(100, 2, 10, 1.25)[0], BoundedLoad.Capacity(100, 1, 10, 1.25)[0]));
}
