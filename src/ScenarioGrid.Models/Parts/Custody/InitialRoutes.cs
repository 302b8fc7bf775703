namespace ScenarioGrid.Models.Parts.Custody;

/// <summary>Reads attack routes from a started component, so that they use the simulation's inputs and code.</summary>
internal static class InitialRoutes
{
    private static readonly AttackRoute Unknown = new("any", "unknown", Takes: null, AnnualRate: null)
    {
        IsLostQuorum = true,
        Note = "The routes are unknown, because an instance on which they depend cannot be started.",
    };

    /// <summary>Returns the routes of an instance, or one unknown route if it cannot be started.</summary>
    public static IEnumerable<AttackRoute> List<T>(IWiredInstance self, Func<T, IEnumerable<AttackRoute>> list)
        where T : Component =>
        Start<T>(self) is { } started ? list(started) : [Unknown];

    /// <summary>Starts an instance. One that is connected to no other may lack its required slots.</summary>
    public static T? Start<T>(IWiredInstance self)
        where T : Component
    {
        if (self.Kind.Slots.Any(slot => self.GetTargets(slot.Name).Count > 0))
        {
            return (T?)self.Start();
        }

        var values = self.Kind.Parameters.Select(parameter => self.FindValue(parameter.Name) ?? parameter.Default);
        var component = (T)self.Kind.Create([.. values]);
        var lanes = self.Kind.Ports.Select(port => port.Read(component)).OfType<Lane>().ToList();
        var memory = new LaneMemory(lanes.Sum(lane => lane.Rows) * Vec.Width);
        var offset = 0;
        foreach (var lane in lanes)
        {
            lane.Attach(memory, offset, Vec.Width);
            lane.AllRows.Fill(lane.Initial);
            offset += lane.AllRows.Length;
        }

        component.Start(new Tick(index: 0, count: 1, seconds: 1, firstPath: 0, Vec.Width, default, default));
        return component;
    }
}
