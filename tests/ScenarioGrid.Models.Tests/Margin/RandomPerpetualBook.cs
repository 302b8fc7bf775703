using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Models.Tests.Margin;

/// <summary>A generator of books with a mark price of 100, varied entry prices and leverage from 2 to 30.</summary>
internal static class RandomPerpetualBook
{
    public static PerpetualBook Create(Random random, int positions) =>
        new(100, [.. Enumerable.Range(0, positions).Select(_ => CreatePosition(random))]);

    private static PerpetualPosition CreatePosition(Random random)
    {
        var size = (random.Next(2) == 0 ? 1 : -1) * Math.Pow(10, 2 + 2 * random.NextDouble());
        var entryPrice = 90 + 20 * random.NextDouble();
        var equity = Math.Abs(size) * 100 / (2 * Math.Pow(15, random.NextDouble()));
        return new PerpetualPosition(size, entryPrice, equity - size * (100 - entryPrice));
    }
}
