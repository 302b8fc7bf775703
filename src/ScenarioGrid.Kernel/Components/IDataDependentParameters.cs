using ScenarioGrid.Kernel.Inputs;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Kernel.Components;

/// <summary>A parameter record whose parameters depend on the <see cref="IInputData"/> that a campaign gives.</summary>
public interface IDataDependentParameters
{
    /// <summary>Declares the changes to the kind's parameters.</summary>
    /// <remarks>
    /// The method is called once, on a record that has default values and the campaign's data, and only if the instance
    /// has data. Nested records are called before the record that contains them.
    /// </remarks>
    void Adapt(ParameterChanges changes);

    /// <summary>Returns a lender's full book under the terms of this record, or null if it has none.</summary>
    PositionBook? GetBook() => null;
}
