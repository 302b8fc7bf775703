using System.Collections.Frozen;

namespace ScenarioGrid.Kernel.Components;

/// <summary>The values of the parameters that <see cref="ParameterChanges.Add"/> added to a kind.</summary>
/// <remarks>A parameter record receives them in a property of this type.</remarks>
public sealed class AddedParameters
{
    private readonly IReadOnlyDictionary<string, int> _indices;
    private readonly double[] _values;

    internal AddedParameters(IReadOnlyDictionary<string, int> indices, double[] values)
    {
        _indices = indices;
        _values = values;
    }

    /// <summary>The empty set of values.</summary>
    public static AddedParameters None { get; } = new(FrozenDictionary<string, int>.Empty, []);

    /// <summary>The values of all added parameters, always in the same order.</summary>
    public IEnumerable<double> Values => _values.TakeLast(_indices.Count);

    /// <summary>Returns the value of an added parameter in base units, or null if there is none.</summary>
    public double? Find(string name) => _indices.TryGetValue(name, out var index) ? _values[index] : null;

    /// <summary>Returns a copy in which an added parameter has another value, in base units.</summary>
    /// <exception cref="KeyNotFoundException">No parameter of that name was added.</exception>
    public AddedParameters With(string name, double value)
    {
        double[] values = [.. _values];
        values[_indices[name]] = value;
        return new AddedParameters(_indices, values);
    }
}
