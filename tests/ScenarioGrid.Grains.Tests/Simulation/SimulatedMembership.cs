namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>The membership table and the grain directory of a simulated cluster.</summary>
public sealed class SimulatedMembership(EventLoop loop, SimulatedStore store)
{
    /// <summary>The time that Orleans needs to evict a silo that answers no probes.</summary>
    private const double EvictionSeconds = 9;

    private readonly HashSet<string> _dead = [];

    public List<SimulatedSilo> Members { get; } = [];

    /// <summary>The silo on which each campaign grain is registered.</summary>
    public Dictionary<string, SimulatedSilo> Directory { get; } = [];

    public bool IsDead(string silo) => _dead.Contains(silo);

    public void Join(SimulatedSilo silo)
    {
        Members.Add(silo);
        Probe(silo, loop.Seconds);
    }

    public void Remove(SimulatedSilo silo)
    {
        loop.Trace(silo.Node, "is no longer a member");
        Members.Remove(silo);
        _dead.Add(silo.Node.Name);
        store.Checker.RecordDeath(silo.Node.Name);
        Members.ForEach(member => member.NotifyDeath(silo.Node));

        // A silo that is still running exits when it learns of its eviction.
        silo.Node.Start(async () =>
        {
            await silo.Node.Delay(loop.Between(0.1, 3));
            silo.Node.Crash();
        });
    }

    /// <summary>Returns the silo of a campaign grain. A grain without one is placed on the caller's silo.</summary>
    public SimulatedSilo Locate(string key, SimulatedSilo caller) =>
        Directory.TryGetValue(key, out var host) && !IsDead(host.Node.Name) ? host : Directory[key] = caller;

    private void Probe(SimulatedSilo silo, double lastAnswer)
    {
        if (IsDead(silo.Node.Name))
        {
            return;
        }

        var answered = silo.Node.IsDead || silo.Node.IsPaused ? lastAnswer : loop.Seconds;
        if (loop.Seconds - answered >= EvictionSeconds && !store.IsDown)
        {
            Remove(silo);
        }

        loop.Schedule(null, TimeSpan.FromSeconds(0.5), () => Probe(silo, answered));
    }
}
