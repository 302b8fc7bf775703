namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// A component that needs the model of an instance that it reads, such as a pool's curve or a market's price process.
/// </summary>
/// <remarks>This replaces private copies of that instance's parameters, which could contradict it.</remarks>
public interface IModelReader
{
    /// <summary>An input that is connected to the instance.</summary>
    Lane ModelSource { get; }

    /// <summary>Receives the instance's component. The engine calls this before the start.</summary>
    /// <remarks>
    /// Keep only what follows from the component's parameters and data. Never read its lanes, because another silo may
    /// be stepping that instance.
    /// </remarks>
    void ReadModel(Component source);
}
