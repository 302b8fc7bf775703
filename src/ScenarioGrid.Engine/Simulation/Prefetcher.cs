using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics.X86;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The hints that bring an instance into the second-level cache while the one before it is stepped.</summary>
/// <remarks>
/// A step follows references from its component to parts, lanes and values. In a large block, it would wait for each
/// in turn. The addresses are only hints and are never read, so an object that has moved does no harm.
/// </remarks>
internal sealed unsafe class Prefetcher
{
    /// <summary>The size of a block's objects and values below which the hints cost more than they save.</summary>
    private const long MinBlockBytes = 6 << 20;

    /// <summary>The bytes that can be fetched before an earlier instance is likely to have left the cache.</summary>
    private const int RecentBytes = 256 << 10;

    /// <summary>The most bytes that are fetched of an instance's objects, and also of its values.</summary>
    private const int MaxBytes = 128 << 10;

    /// <summary>The usual size of the parameters, which are created just before their component.</summary>
    private const int ParameterBytes = 1024;

    /// <summary>The usual size of a lane with its share of the parts that refer to it.</summary>
    private const int BytesPerLane = 64;

    private const int LineBytes = 64;

    private readonly Instance[] _instances;
    private readonly Extent[] _extents;

    /// <summary>The instance to fetch before each step, or -1.</summary>
    private readonly int[] _fetched;

    private int _collections = -1;

    private Prefetcher(Instance[] instances, TickStep[] steps)
    {
        _instances = instances;
        _extents = new Extent[instances.Length];
        _fetched = new int[steps.Length];
        Array.Fill(_fetched, -1);
        var sizes = Array.ConvertAll(instances, EstimateBytes);
        var fetchedAt = new long[instances.Length];
        long total = RecentBytes;
        for (var step = 1; step < steps.Length; step++)
        {
            var touchesFewLanes = steps[step].Action is PhaseAction.PublishClaims or PhaseAction.SettleCover;
            var instance = steps[step].Instance;
            if (!touchesFewLanes && total - fetchedAt[instance] >= RecentBytes)
            {
                _fetched[step - 1] = instance;
                total += sizes[instance];
                fetchedAt[instance] = total;
            }
        }
    }

    /// <summary>Returns the hints for the steps of a tick, or null if they would not help.</summary>
    public static Prefetcher? Create(Instance[] instances, TickStep[] steps) =>
        Sse.IsSupported && instances.Sum(EstimateBytes) >= MinBlockBytes ? new Prefetcher(instances, steps) : null;

    /// <summary>Finds the components again if the garbage collector may have moved them.</summary>
    public void Refresh()
    {
        if (_collections == GC.CollectionCount(0))
        {
            return;
        }

        _collections = GC.CollectionCount(0);
        foreach (var (index, instance) in _instances.Index())
        {
            // The parts and lanes were created between the component and the table of its lanes, and keep that order.
            var component = GetAddress(instance.Component);
            var size = GetAddress(instance.Lanes) - component;
            var objectBytes = size is > 0 and < MaxBytes ? (int)size : EstimateObjectBytes(instance);
            var values = (nint)Unsafe.AsPointer(ref MemoryMarshal.GetReference(instance.UsedMemory));
            _extents[index] = new Extent(
                component - ParameterBytes, objectBytes + ParameterBytes, values, CountValueBytes(instance));
        }
    }

    /// <summary>Fetches what the step after the given one needs.</summary>
    public void FetchNext(int step)
    {
        if (_fetched[step] is >= 0 and var instance)
        {
            var extent = _extents[instance];
            Fetch(extent.Objects, extent.ObjectBytes);
            Fetch(extent.Values, extent.ValueBytes);
        }
    }

    private static void Fetch(nint first, int bytes)
    {
        for (var line = first; line < first + bytes; line += LineBytes)
        {
            Sse.Prefetch1((void*)line);
        }
    }

    private static nint GetAddress(object value) => Unsafe.As<object, nint>(ref value);

    private static long EstimateBytes(Instance instance) => EstimateObjectBytes(instance) + CountValueBytes(instance);

    private static int EstimateObjectBytes(Instance instance) =>
        Math.Min(instance.Lanes.Sum(lanes => lanes.Length) * BytesPerLane, MaxBytes);

    private static int CountValueBytes(Instance instance) => (int)Math.Min(instance.Bytes, MaxBytes);

    private readonly record struct Extent(nint Objects, int ObjectBytes, nint Values, int ValueBytes);
}
