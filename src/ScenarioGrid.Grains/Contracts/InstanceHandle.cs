using System.Buffers;
using Orleans.Serialization.Buffers;
using Orleans.Serialization.Cloning;
using Orleans.Serialization.Codecs;
using Orleans.Serialization.WireProtocol;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Grains.Contracts;

/// <summary>
/// A handle to an instance that is checked out. It is passed by reference within a silo, and any attempt to send it to
/// another silo throws.
/// </summary>
[Immutable]
internal sealed class InstanceHandle(Instance instance)
{
    public Instance Instance { get; } = instance;
}

/// <summary>A codec that always throws, so that a handle cannot leave its silo.</summary>
[RegisterSerializer]
internal sealed class InstanceHandleCodec : IFieldCodec<InstanceHandle>
{
    public void WriteField<TBufferWriter>(
        ref Writer<TBufferWriter> writer, uint fieldIdDelta, Type? expectedType, InstanceHandle? value)
        where TBufferWriter : IBufferWriter<byte> =>
        throw new GridException(
            GridErrorCode.HandleLeftSilo,
            "an instance was checked out from another silo; its scenario grain must run on the same silo");

    public InstanceHandle ReadValue<TInput>(ref Reader<TInput> reader, Field field) =>
        throw new GridException(
            GridErrorCode.HandleLeftSilo,
            "an instance was checked out from another silo; its scenario grain must run on the same silo");
}

/// <summary>A copier that passes a handle by reference within a silo.</summary>
[RegisterCopier]
internal sealed class InstanceHandleCopier : IDeepCopier<InstanceHandle>
{
    public InstanceHandle? DeepCopy(InstanceHandle? input, CopyContext context) => input;
}
