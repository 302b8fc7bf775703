using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Properties;

/// <summary>What an input may read: the range that the outputs of its name declare in the catalog.</summary>
internal static class PortRanges
{
    private static readonly ILookup<string, PortInfo> Outputs = BuiltInComponents.Catalog.Components.Values
        .SelectMany(k => k.Ports).Where(p => p.Kind == LaneKind.Output).ToLookup(p => p.Name, StringComparer.Ordinal);

    /// <summary>Lowest and highest value that makes sense for a port fed from outside.</summary>
    public static (double Low, double High) Of(string name, PortInfo port)
    {
        var (low, high) = (port.Low, port.High);
        if (port.Kind == LaneKind.Input)
        {
            foreach (var output in Outputs[name].Where(o => o.Unit.Fits(port.Unit)))
            {
                (low, high) = (Math.Max(low, output.Low), Math.Min(high, output.High));
            }
        }

        return low <= high ? (low, high) : (port.Low, port.High);
    }
}
