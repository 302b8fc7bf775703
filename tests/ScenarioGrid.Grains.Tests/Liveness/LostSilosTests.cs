using System.Net;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Grains.Tests.Liveness;

public sealed class LostSilosTests
{
    [Fact]
    public void A_silo_that_left_is_listed_apart_from_one_that_was_evicted()
    {
        var now = DateTimeOffset.UnixEpoch.AddYears(50);
        static SiloAddress At(int port) => SiloAddress.New(IPAddress.Loopback, port, 1);
        MembershipEntry End(int port, string name, int voter) => new()
        {
            SiloAddress = At(port), SiloName = name, HostName = "host", Status = SiloStatus.Dead,
            SuspectTimes = [Tuple.Create(At(voter), now.UtcDateTime)],
        };
        MembershipEntry[] members = [End(1, "Silo_1a2b3", voter: 1), End(2, "silo-2", voter: 3)];

        Assert.Equal("silo-2", Assert.Single(LostSilos.Find(members, now)).Label);
        Assert.Null(Assert.Single(LostSilos.Find(members, now, haveLeft: true)).Label);
    }
}
