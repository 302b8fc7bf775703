using System.Runtime.CompilerServices;
using MathNet.Numerics.LinearAlgebra;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Analysis.Calibration;

/// <summary>Gauss-Laguerre quadrature for a gamma distribution with a mean of 1, one distribution per lane.</summary>
/// <remarks>The rules are interpolated from a table over the coefficient of variation. The table holds standardised
/// nodes, which become those of Gauss-Hermite quadrature as the coefficient approaches 0.
/// Source: G. H. Golub and J. H. Welsch, "Calculation of Gauss quadrature rules", Mathematics of Computation 23 (1969).
/// </remarks>
internal sealed class GammaQuadrature
{
    /// <summary>The number of nodes.</summary>
    public const int Count = 7;

    private const double MaxVariation = 2;
    private const int Intervals = 512;

    private static readonly Rule[] Rules =
        [.. Enumerable.Range(0, Intervals + 2).Select(row => ComputeRule(row * MaxVariation / Intervals))];

    private readonly double[] _nodes = new double[Count * Vec.Width];
    private readonly double[] _weights = new double[Count * Vec.Width];

    /// <summary>Selects the distributions by their coefficients of variation. Those above 2 count as 2.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Select(Vec variations)
    {
        for (var lane = 0; lane < Vec.Width; lane++)
        {
            var variation = variations[lane] < MaxVariation ? variations[lane] : MaxVariation;
            var position = variation * (Intervals / MaxVariation);
            var below = Rules[(int)position];
            var above = Rules[(int)position + 1];
            var share = position - (int)position;
            for (var node = 0; node < Count; node++)
            {
                var standardised = below.Nodes[node] + share * (above.Nodes[node] - below.Nodes[node]);
                var weight = below.Weights[node] + share * (above.Weights[node] - below.Weights[node]);
                _nodes[node * Vec.Width + lane] = 1 + variation * standardised;
                _weights[node * Vec.Width + lane] = weight;
            }
        }
    }

    public Vec GetNode(int node) => Vec.Load(_nodes, node);

    public Vec GetWeight(int node) => Vec.Load(_weights, node);

    private static Rule ComputeRule(double variation)
    {
        var jacobi = Matrix<double>.Build.Dense(Count, Count);
        for (var k = 1; k < Count; k++)
        {
            jacobi[k, k] = 2 * k * variation;
            jacobi[k, k - 1] = Math.Sqrt(k * (1 + (k - 1) * variation * variation));
            jacobi[k - 1, k] = jacobi[k, k - 1];
        }

        var decomposition = jacobi.Evd(Symmetricity.Symmetric);
        return new Rule([.. decomposition.D.Diagonal()], [.. decomposition.EigenVectors.Row(0).Select(x => x * x)]);
    }

    private sealed record Rule(double[] Nodes, double[] Weights);
}
