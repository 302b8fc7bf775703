// SPDX-License-Identifier: MIT
pragma solidity 0.8.27;

interface IMintable {
    function mint(address recipient, uint256 amount) external;
}

interface IPool {
    function token0() external view returns (IMintable);

    function token1() external view returns (IMintable);

    /// @dev The pool returns further values, which are not needed here.
    function slot0() external view returns (uint160 sqrtPriceX96);

    function mint(address owner, int24 lowerTick, int24 upperTick, uint128 liquidity, bytes calldata data) external;

    function swap(address recipient, bool zeroForOne, int256 amount, uint160 limit, bytes calldata data) external;
}

/// @notice Provides liquidity to a Uniswap v3 pool and trades with it. It pays with newly minted test tokens.
contract UniswapV3Trader {
    IPool private immutable pool;

    constructor(IPool pool_) {
        pool = pool_;
    }

    function mint(int24 lowerTick, int24 upperTick, uint128 liquidity) external {
        pool.mint(address(this), lowerTick, upperTick, liquidity, "");
    }

    function swap(bool zeroForOne, int256 amountIn, uint160 sqrtPriceLimitX96) external {
        pool.swap(address(this), zeroForOne, amountIn, sqrtPriceLimitX96, "");
    }

    function movePriceTo(uint160 sqrtPriceX96) external {
        uint160 current = pool.slot0();
        if (sqrtPriceX96 != current) {
            pool.swap(address(this), sqrtPriceX96 < current, type(int128).max, sqrtPriceX96, "");
        }
    }

    function uniswapV3MintCallback(uint256 owed0, uint256 owed1, bytes calldata) external {
        pay(int256(owed0), int256(owed1));
    }

    function uniswapV3SwapCallback(int256 owed0, int256 owed1, bytes calldata) external {
        pay(owed0, owed1);
    }

    function pay(int256 owed0, int256 owed1) private {
        if (owed0 > 0) {
            pool.token0().mint(address(pool), uint256(owed0));
        }
        if (owed1 > 0) {
            pool.token1().mint(address(pool), uint256(owed1));
        }
    }
}
