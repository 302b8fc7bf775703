namespace ScenarioGrid.Testing.PropertyChecks;

/// <summary>The valid ranges of inputs, derived from the bounds of outputs with the same name.</summary>
internal sealed class PortRanges(ComponentCatalog catalog)
{
    private readonly ILookup<string, PortInfo> _outputs = catalog.Components.Values
        .SelectMany(k => k.Ports).Where(p => p.Kind == LaneKind.Output).ToLookup(p => p.Name, StringComparer.Ordinal);

    /// <summary>Returns the lowest and highest valid value of a port that is fed externally.</summary>
    public (double Low, double High) Get(PortInfo port)
    {
        var low = port.Low;
        var high = port.High;
        if (port.Kind == LaneKind.Input)
        {
            var name = port.Route?.Port ?? port.Name;
            foreach (var output in _outputs[name].Where(o => o.Unit.IsCompatibleWith(port.Unit)))
            {
                low = Math.Max(low, output.Low);
                high = Math.Min(high, output.High);
            }
        }

        return low <= high ? (low, high) : (port.Low, port.High);
    }
}
