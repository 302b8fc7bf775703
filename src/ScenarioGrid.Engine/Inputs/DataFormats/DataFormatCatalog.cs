using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Inputs.DataFormats;

/// <summary>The supported types of input data.</summary>
internal static class DataFormatCatalog
{
    private static readonly IDataFormat[] All =
    [
        new MarginBookFormat(),
        new PositionBookFormat(),
        new PoolTicksFormat(),
        new MarketDepthFormat(),
        new FittedSurfaceFormat(),
        new OptionDeskFormat(),
        new FundHoldingsFormat(),
        new TransferRecordFormat(),
    ];

    /// <summary>Returns the format of an input, or null if its type is not supported.</summary>
    public static IDataFormat? Find(DataInputInfo input) =>
        Array.Find(All, format => format.DataType == input.Property.PropertyType);
}
