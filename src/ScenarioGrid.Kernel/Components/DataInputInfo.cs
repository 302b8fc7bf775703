using System.Reflection;
using ScenarioGrid.Kernel.Inputs;

namespace ScenarioGrid.Kernel.Components;

/// <summary>Metadata of a parameter record's property that holds <see cref="IInputData"/>.</summary>
/// <param name="Name">Key in campaign files.</param>
/// <param name="Property">Property that declares the input. Its type is the type of the data.</param>
public sealed record DataInputInfo(string Name, PropertyInfo Property);
